//! A form publishes nothing private by accident.

use super::*;

const STAFF_LIST: &str = "# Personalliste\n\n## Erika Erfunden\n\nText\n\n## Max Erdacht\n\nText";

fn new_asset() -> Form {
    Form::default()
        .with("_action", r#"{"type":"new","kind":"asset"}"#)
        .with("_kind", "asset")
}

fn listing(form: Form, name: &str) -> Form {
    form.with("_saved", "true")
        .with("files[0].path", name)
        .with("files[0].role", "main")
}

/// Posts `form`, and returns what its author then gets in place of the preview.
fn post(node: &Node, form: &Form) -> String {
    expect(node, APPROVER, &format!("{PROPOSAL}/form"), Some(form), 303);
    expect(node, APPROVER, &format!("{PROPOSAL}?lang=en"), None, 200)
}

fn can_be_approved(page: &str) -> bool {
    page.contains("name=\"digest\"")
}

/// Uploads a staff list, and returns the form as the browser would send it next, with this `title`.
fn upload_staff_list(node: &Node, title: &str) -> Form {
    post(node, &new_asset().with_file("liste.md", STAFF_LIST));
    let page = expect(node, APPROVER, &format!("{PROPOSAL}/form"), None, 200);
    let (_, rest) = page.split_once("name=\"description.de\"").unwrap();
    let description = rest.split(['>', '<']).nth(1).unwrap();
    assert!(description.contains("Erika Erfunden"), "{page}");
    listing(new_asset(), "liste.md")
        .with("title.de", title)
        .with("type", "guide")
        .with("description.de", &description.replace('\n', "\r\n"))
}

#[test]
fn box_allows_a_file_until_it_is_replaced() {
    let town = office();
    let node = &town.nodes[0];
    let ticked = || listing(Form::guide(), "plan.md").with("files[0].allow", "true");

    let page = post(
        node,
        &Form::guide().with_file("plan.md", "Plan <!-- intern -->"),
    );
    assert!(
        page.contains("name=\"files[0].allow\"") && page.contains("comments in plan.md"),
        "{page}"
    );
    assert!(!can_be_approved(&page));

    let page = post(node, &ticked());
    assert!(
        can_be_approved(&page) && page.contains("comments in plan.md"),
        "{page}"
    );
    assert!(!can_be_approved(&post(
        node,
        &ticked().with_file("plan.md", "Plan <!-- geheim -->")
    )));
}

#[test]
fn no_box_allows_a_secret() {
    let town = office();
    let node = &town.nodes[0];
    post(
        node,
        &Form::guide().with_file("app.ini", "password = Erfunden42"),
    );
    let page = post(
        node,
        &listing(Form::guide(), "app.ini").with("files[0].allow", "true"),
    );
    assert!(
        !can_be_approved(&page) && page.contains("seems to set a password"),
        "{page}"
    );
}

#[test]
fn removed_upload_takes_its_unchanged_suggestions_along() {
    let town = office();
    let node = &town.nodes[0];
    post(
        node,
        &upload_staff_list(node, "Unser Leitfaden").with("_op", "remove:files[0]"),
    );
    let page = expect(node, APPROVER, &format!("{PROPOSAL}/form"), None, 200);
    assert!(
        !page.contains("Erfunden") && page.contains("Unser Leitfaden"),
        "{page}"
    );
}

#[test]
fn upload_of_the_same_name_replaces_the_suggestions() {
    let town = office();
    let node = &town.nodes[0];
    let page = post(
        node,
        &upload_staff_list(node, "Personalliste").with_file("liste.md", "# Ämterliste"),
    );
    assert!(
        !page.contains("Erfunden") && !page.contains("Personalliste"),
        "{page}"
    );
    assert!(page.contains("Ämterliste"), "{page}");
}

#[test]
fn page_of_a_withdrawn_entry_leads_to_its_erasure() {
    const FORM: &str = "/edit/entries/bus/withdraw";
    let town = office();
    let node = &town.nodes[0];
    let page = || {
        let (status, page) = send(via(node, "page.sock"), "/entries/uelzen/bus", BROWSER, None);
        assert_eq!(status, 410, "{page}");
        page
    };
    node.publish_service("bus", "Rufbus");
    node.withdraw("bus", "mistake");
    assert!(page().contains(FORM));

    let form = expect(node, APPROVER, FORM, None, 200);
    assert!(form.contains("personal-data") && form.contains("uelzen/bus"));
    assert!(!form.contains(r#"value="mistake""#), "{form}");
    let erasure = Form::default()
        .with("_action", r#"{"type":"withdraw","slug":"bus"}"#)
        .with("_kind", "service")
        .with("reason", "personal-data");
    publish_form(node, 1, "", &erasure);
    assert!(!page().contains(FORM));
}
