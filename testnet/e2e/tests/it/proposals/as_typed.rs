//! What staff type into a form arrives as it was typed, and they learn what has become of it.

use super::*;
use crate::software::assert_says;

const RELEASE: &str = r#"{"type":"change","slug":"termine"}"#;

fn town() -> Town {
    let mut town = Town::founded(1);
    enable_editors_and_approvers(&town.nodes[0]);
    town.nodes[0].start();
    town.nodes[0].wait_ready();
    town
}

fn get(node: &Node, path: &str) -> String {
    expect(node, EDITOR, path, None, 200)
}

fn save(node: &Node, form: &Form, status: u16) -> String {
    expect(
        node,
        EDITOR,
        &format!("{PROPOSAL}/form"),
        Some(form),
        status,
    )
}

fn approve(node: &Node, path: &str) {
    let preview = expect(node, APPROVER, path, None, 200);
    let approval = Form::decision("approve", digest(&preview));
    expect(node, APPROVER, path, Some(&approval), 303);
}

fn service_form() -> Form {
    Form::default()
        .with("_action", r#"{"type":"new","kind":"service"}"#)
        .with("_kind", "service")
        .with("title.de", "Rufbus")
}

/// Saves the form for a new version of the guide, which lists `listed` and uploads `upload`.
fn save_release(node: &Node, listed: &str, upload: Option<&str>) -> String {
    let blank = get(node, "/edit/entries/termine/release");
    let mut form = Form::default()
        .with("_action", RELEASE)
        .with("_kind", "asset")
        .with(
            "_saved",
            if listed == "leitfaden.pdf" {
                "false"
            } else {
                "true"
            },
        )
        .with("_base", after(&blank, "name=\"_base\" value=\""))
        .with("version", "2")
        .with("files[0].path", listed)
        .with("files[0].role", "main");
    if let Some(name) = upload {
        form = form.with_file(name, name);
    }
    let path = format!("{DISCARDED}/form?view=short");
    expect(node, EDITOR, &path, Some(&form), 303);
    get(node, &format!("{DISCARDED}?view=short&lang=en"))
}

#[test]
fn text_from_word_keeps_its_lines_cells_and_bullets() {
    let town = town();
    let node = &town.nodes[0];
    let typed = "An <Fachdienst>\r\nSumme\r\n=====\r\n\tAnzahl\tPreis\r\nLizenzen\t12\t500\r\n\u{f0b7}\tErstens\r\n•\tZweitens";
    save(node, &service_form().with("description.de", typed), 303);
    let preview = get(node, PROPOSAL);
    approve(node, PROPOSAL);

    for page in [preview, get(node, "/entries/uelzen/rufbus")] {
        let page = page.replace('\n', "");
        for part in [
            "An &#60;Fachdienst&#62;<br>Summe<br>=====",
            "<td>Lizenzen</td><td>12</td><td>500</td>",
            "<li>Erstens</li><li>Zweitens</li>",
        ] {
            assert!(page.contains(part), "no {part} in {page}");
        }
    }
    assert_says(
        &node.line("show rufbus").ok(),
        &["An <Fachdienst>", "Lizenzen | 12 | 500"],
    );
    assert!(get(node, "/edit/entries/rufbus").contains("\tAnzahl\tPreis\nLizenzen\t12\t500"));
}

#[test]
fn symbol_that_cannot_be_kept_is_refused_with_its_place() {
    let town = town();
    let form = service_form().with("description.de", "Liste\nBarrierefrei \u{f0fc}");
    let path = format!("{PROPOSAL}/form?lang=en");
    let page = expect(&town.nodes[0], EDITOR, &path, Some(&form), 422);
    assert!(
        page.contains("line 2") && page.contains("Wingdings"),
        "{page}"
    );
}

#[test]
fn amount_is_an_estimate_only_while_it_says_so() {
    let town = town();
    let node = &town.nodes[0];
    save(
        node,
        &service_form().with("costs.yearly", "ca. 15 T€/Jahr"),
        303,
    );
    let preview = get(node, &format!("{PROPOSAL}?lang=de"));
    assert!(preview.contains("15.000"), "{preview}");
    let saved = get(node, &format!("{PROPOSAL}/form"));
    approve(node, PROPOSAL);
    assert!(node.text_of("rufbus").contains("estimate = true"));

    for form in [saved, get(node, "/edit/entries/rufbus")] {
        let tick = form.split("name=\"costs.estimate\"").nth(1).unwrap();
        assert!(
            !tick.split('>').next().unwrap().contains("checked"),
            "{form}"
        );
        assert!(form.contains("value=\"ca. 15"), "{form}");
    }
}

#[test]
fn author_sees_who_has_published_or_discarded() {
    let town = town();
    let node = &town.nodes[0];
    close_proposals(node);
    let start = get(node, "/edit/?lang=en");
    for said in ["Published by k.meier", "Discarded by k.meier"] {
        assert!(start.contains(said), "{start}");
    }
    let gone = expect(node, EDITOR, &format!("{DISCARDED}?lang=en"), None, 404);
    assert!(gone.contains("Discarded by k.meier"), "{gone}");
}

#[test]
fn new_version_needs_a_file_and_takes_the_last_one() {
    let town = town();
    let node = &town.nodes[0];
    propose_guide(node);
    approve_guide(node);

    assert!(save_release(node, "leitfaden.pdf", None).contains("file of the new version"));
    assert!(get(node, "/edit/").contains(&format!("{DISCARDED}?view=short")));
    save_release(node, "leitfaden.pdf", Some("falsch.txt"));
    let preview = save_release(node, "falsch.txt", Some("richtig.txt"));
    assert!(
        preview.contains("richtig.txt") && !preview.contains("falsch.txt"),
        "{preview}"
    );

    node.write_draft(
        "termine",
        &node
            .text_of("termine")
            .replace("\"planned\"", "\"operation\""),
    );
    node.publish();
    assert!(get(node, "/edit/?lang=en").contains("has changed since"));
}

#[test]
fn empty_upload_is_refused() {
    let town = town();
    save(
        &town.nodes[0],
        &Form::guide().with_file("leer.pdf", ""),
        422,
    );
}

#[test]
fn closing_a_question_twice_makes_one_proposal() {
    let town = town();
    let node = &town.nodes[0];
    node.write_draft(
        "frage",
        "kind = 'request'\ntitle = 'Wer hilft?'\ntasks = ['rufbus']",
    );
    node.publish();
    let close = |user| {
        let form = Form::default().with("_op", "close");
        let response = expect(node, user, "/edit/entries/frage/close", Some(&form), 303);
        after(&response, "location: ").to_owned()
    };
    assert_eq!(close(EDITOR), close(EDITOR));

    close(APPROVER);
    let question = close(APPROVER);
    assert!(!question.contains("proposals"), "{question}");
    assert!(get(node, question.trim()).contains("Wer hilft?"));
}

#[test]
fn done_covers_only_the_questions_that_were_shown() {
    let mut town = Town::founded(2);
    enable_editors_and_approvers(&town.nodes[0]);
    crate::charter::start(&mut town.nodes);
    let [node, other] = &town.nodes[..] else {
        unreachable!()
    };
    let ask = |slug: &str| {
        other.write_draft(
            slug,
            &format!("kind = 'request'\ntitle = '{slug}'\ntasks = ['rufbus']"),
        );
        other.publish_draft(slug, &["--yes"]).ok();
        node.wait_title(&format!("{}/{slug}", other.slug), slug);
    };
    ask("erste");
    ask("zweite");
    let news = get(node, "/edit/news");
    ask("dritte");

    let (shown, _) = news.split_once(": 2 ").unwrap();
    let id = shown
        .rsplit("name=\"done\" value=\"")
        .next()
        .unwrap()
        .split('"')
        .next()
        .unwrap();
    let done = Form::default().with("done", id);
    expect(node, EDITOR, "/edit/news", Some(&done), 303);
    let news = get(node, "/edit/news");
    assert!(
        news.contains("dritte") && !news.contains("zweite ("),
        "{news}"
    );
}

#[test]
fn terms_keep_their_table_and_a_number_its_dash() {
    let town = town();
    let node = &town.nodes[0];
    let terms = "Einwohner\tPreis\r\nbis 100.000\t3.000 €\r\nüber 100.000\t5.000 €";
    let form = service_form()
        .with("joinable", "true")
        .with("conditions.de", terms)
        .with("contact.role.de", "Fachdienst Verkehr")
        .with("contact.email", "bus@uelzen.example")
        .with("contact.phone", "05141 916–0");
    save(node, &form, 303);
    approve(node, PROPOSAL);

    let page = get(node, "/entries/uelzen/rufbus");
    assert!(page.contains("<td>über 100.000</td>"), "{page}");
    let shown = crate::charter::data(node, "show rufbus");
    assert_eq!(shown["contact"]["phone"], "05141 916-0");
}

#[test]
fn upload_takes_the_place_of_a_removed_main_file() {
    let town = town();
    let node = &town.nodes[0];
    propose_guide(node);
    approve_guide(node);
    save_release(node, "leitfaden.pdf", Some("falsch.txt"));

    let blank = get(node, "/edit/entries/termine/release");
    let form = |listed, role| {
        Form::default()
            .with("_action", RELEASE)
            .with("_kind", "asset")
            .with("_saved", "true")
            .with("_base", after(&blank, "name=\"_base\" value=\""))
            .with("_op", "preview")
            .with("version", "2")
            .with("files[0].path", listed)
            .with("files[0].role", role)
    };
    let path = format!("{DISCARDED}/form?view=short");
    let both = form("falsch.txt", "main")
        .with_file("richtig.txt", "richtig")
        .with_file("anhang.txt", "anhang");
    expect(node, EDITOR, &path, Some(&both), 303);
    let corrected = form("anhang.txt", "documentation");
    expect(node, EDITOR, &path, Some(&corrected), 303);
    approve(node, DISCARDED);
    let text = node.text_of("termine");
    assert!(
        text.contains("anhang.txt") && text.contains("role = \"main\""),
        "{text}"
    );
}
