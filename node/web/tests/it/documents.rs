//! Markdown and text files in the browser. [`Site::document`] asserts that each page is inert.

use super::attack::MARKUP;
use super::site::Site;
use kreisnetz_testworld::demo;

#[test]
fn markdown_is_rendered_without_active_content() {
    let world = demo::world();
    let site = Site::new(&world, demo::DAYS);
    let source = format!(
        "### Ziel\n\n###### Weg\n\n#\n\n3. drei\n\n| a | |\n|-|-|\n| `1` | 2 |\n\n\
         [Bank](https://evil.example/a) [x](javascript:evil()) [y](//evil.example) \
         <https://kreis.example> ![Plan](https://evil.example/a.png) &#x202E;\n\n{MARKUP}"
    );
    let page = site.document("a.md", Some(&source));
    assert_eq!(page.one("h1").text, "Heidehelfer");
    let document = page.one(".document");
    let texts = |name| {
        document
            .all(name)
            .iter()
            .map(|element| element.text.as_str())
            .collect::<Vec<_>>()
    };
    assert_eq!((texts("h2"), texts("h3")), (vec!["Ziel", "–"], vec!["Weg"]));
    assert_eq!(texts("td"), ["1", "2"]);
    assert_eq!(texts("li"), ["3. drei"]);
    assert_eq!(
        texts("a")[..2],
        ["https://evil.example/a", "https://kreis.example"]
    );
    assert!(document.text.contains("[Bild: Plan]"), "{}", document.text);

    let plain = site.document("a.txt", Some("# a\r\n**b**\u{202e}"));
    assert_eq!(plain.one(".document pre").text, "# a\n**b**");
    assert!(site.document(MARKUP, None).text.contains("keine Textdatei"));
}

#[test]
fn oversized_documents_are_truncated() {
    let world = demo::world();
    let site = Site::new(&world, demo::DAYS);
    let wide = format!(
        "{}\n{}\n{}",
        "|a".repeat(2000),
        "|-".repeat(2000),
        "|b\n".repeat(9000)
    );
    let references = format!(
        "[a]: https://a.example/{}\n\n{}",
        "a".repeat(20_000),
        "[a] ".repeat(9000)
    );
    let page = site.document("a.md", Some(&wide));
    assert!(page.all(".document td").is_empty());
    for source in ["ä".repeat(500_000), references] {
        let page = site.document("a.md", Some(&source));
        assert!(page.text.contains("nur der Anfang") && page.text.len() < 300_000);
    }
    let escaped = format!("[a]: https://a.example/{}\n\n[a] [a]", "'".repeat(40_000));
    let page = site.document("a.md", Some(&escaped));
    assert!(page.text.contains("nur der Anfang") && page.all(".document a").is_empty());
    for nested in ["> ", "- ", "> 1. "] {
        let page = site.document("a.md", Some(&(nested.repeat(5000) + "tief")));
        assert!(page.all(".document *").len() <= 12 && page.text.contains("tief"));
    }
}
