//! What a county reads when it judges another's solution.

use crate::compromised_keys::{publish_asset, wait_version};
use crate::software::assert_says;
use crate::town::{Node, Town};

fn publish(node: &Node, slug: &str, text: &str) {
    node.write_draft(slug, text);
    node.publish_draft(slug, &["--yes"]).ok();
}

#[test]
fn comparison_has_verdicts_terms_and_what_a_price_covers() {
    let town = Town::started(2);
    let [maker, user] = &town.nodes[..] else {
        unreachable!()
    };
    maker.publish_service("taxi", "Taxi");
    let terms = "joinable = true\nconditions = 'Vertrag nötig'\ncosts = { yearly = 900, covers = 'Betrieb' }";
    publish(
        maker,
        "bus",
        &format!("kind = 'service'\ntitle = 'Bus'\n{terms}"),
    );
    user.wait_title("uelzen/bus", "Bus");
    let report = "kind = 'report'\ntitle = 'Test'\ntype = 'evaluation'\nabout = ['uelzen/bus']\n\
        summary = 'Freundliche Leute.'\nrecommendation = 'stop'";
    publish(user, "test", report);

    let compared = user.line("compare uelzen/bus uelzen/taxi --all").ok();
    assert_says(
        &compared,
        &[
            "rät ab: „Freundliche Leute.“",
            "Vertrag nötig",
            "Betrieb",
            "joinable yes no",
        ],
    );
}

#[test]
fn mirror_lists_the_entries_with_its_repository() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    node.line("publish --starter --yes").ok();
    let listed = node.data("list --kind asset --limit 100")["items"].take();
    let mut mirrors = listed.as_array().unwrap().iter();
    let mirror = mirrors
        .find(|item| item["mirror"]["repository"].is_string())
        .unwrap();
    let address = format!(
        "{}.git",
        mirror["mirror"]["repository"]
            .as_str()
            .unwrap()
            .trim_end_matches(".git")
    );

    let links = "links = [{ rel = 'homepage', url = 'https://kreis.example/' }]";
    let draft = format!(
        "kind = 'asset'\ntype = 'software'\ntitle = 'Eigenbau'\nrepository = '{address}'\n{links}"
    );
    publish(node, "eigenbau", &draft);
    let shown = node
        .run(&["show", mirror["ref"].as_str().unwrap(), "--all"])
        .ok();
    assert_says(&shown, &["Same repository uelzen/eigenbau"]);
    assert_says(&node.line("show eigenbau").ok(), &[&address]);
}

#[test]
fn page_of_an_earlier_release_links_to_its_own_files() {
    let mut town = Town::started(2);
    for version in ["1.0", "2.0"] {
        crate::compromised_keys::publish_asset(&town.nodes[0], "kuubu", version);
    }
    crate::compromised_keys::wait_version(&town.nodes[1], "uelzen/kuubu", "2.0");
    let port = crate::portals::restart_with_web(&mut town.nodes[1]);
    town.nodes[1].wait("status", |status| status["peers"]["connected"] == 1);

    let link = "/entries/uelzen/kuubu@1.0/files/data.txt";
    let (_, _, page) = crate::portals::get(port, "/entries/uelzen/kuubu@1.0/files", &[]);
    assert!(page.contains(link), "{page}");
    let (status, _, body) = crate::portals::get(port, link, &[]);
    assert_eq!((status, body.as_str()), (200, "1.0"));
}

#[test]
fn terminal_shows_text_and_no_markup() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    let description = "description = 'Ein **fetter** Text für Schüler*innen und Lehrer*innen'";
    publish(
        node,
        "bus",
        &format!("kind = 'service'\ntitle = 'Bus'\n{description}"),
    );
    assert_says(
        &node.line("show bus").ok(),
        &["Ein fetter Text für Schüler*innen und Lehrer*innen"],
    );
    assert_says(&node.run(&["search", "Bus -Schulen"]).ok(), &["minus"]);
}

#[test]
fn adoption_says_where_its_files_are() {
    let mut town = Town::started(2);
    publish_asset(&town.nodes[0], "kuubu", "1.0");
    wait_version(&town.nodes[1], "uelzen/kuubu", "1.0");
    let node = &mut town.nodes[1];
    let adopted = node.line("adopt uelzen/kuubu --stage operation --yes").ok();
    assert_says(&adopted, &["No folder was written"]);

    node.stop();
    let adoption = node.data("adoptions")["items"][0].take();
    assert_eq!(adoption["held_bytes"], adoption["total_bytes"]);
}
