//! `node`: the peer ids and addresses of the publisher's nodes.

use super::check::Check;
use super::{Field, Label, Listing, Origin, Path, Schema, Shape, slug};

/// Maximum number of nodes per publisher.
pub(crate) const NODES_MAX: usize = 4;

/// Maximum number of addresses per node.
pub(crate) const ADDRESSES_MAX: usize = 8;

pub(super) const NODE: Schema = Schema {
    name: "node",
    de: Label::new("Knoten", "Knoten"),
    en: Label::new("node", "Nodes"),
    origin: Origin::Node,
    singleton: true,
    listing: Listing::Hidden,
    overview: &["nodes"],
    body: &[
        Field::optional("page", Shape::Url, "öffentliche Seite", "public page").set_on_publish(),
        Field::required("nodes", Shape::list(&PEER, NODES_MAX), "Knoten", "nodes"),
    ],
    rules,
    ..Schema::DEFAULT
};

const PEER: Shape = Shape::Table(&[
    Field::required(
        "peer_id",
        Shape::PeerId,
        "Kennung des Knotens",
        "id of the node",
    ),
    Field::optional(
        "addresses",
        Shape::list(&Shape::Address, ADDRESSES_MAX),
        "Adressen; ohne sie nur ausgehend",
        "addresses; omit for outbound connections only",
    ),
    Field::optional(
        "proof",
        Shape::Signature,
        "Signatur des Knotens zur Bestätigung seines Herausgebers",
        "signature by which the node confirms its publisher",
    )
    .set_on_publish(),
    Field::optional(
        "keeps_copies",
        Shape::Bool,
        "bewahrt Dateien anderer auf",
        "keeps copies of other publishers' files",
    )
    .set_on_publish(),
]);

fn rules(check: &mut Check<'_>) {
    let ids: Vec<_> = check
        .body()
        .items("nodes")
        .iter()
        .map(|node| node.as_map().and_then(|node| node.text("peer_id")))
        .collect();
    for (index, id) in ids.iter().enumerate() {
        if let Some(id) = id.filter(|id| ids[..index].contains(&Some(id))) {
            check.report_at(
                Path::from_key("nodes").index(index).key("peer_id"),
                slug::PEER_TWICE,
                [("actual", id.to_owned())],
            );
        }
    }
}
