//! Tests of admission during a bundle import.

use std::convert::Infallible;

use kreisnetz_bundle::Writer;
use kreisnetz_catalog::{Change, Since};
use kreisnetz_identity::PublisherId;
use kreisnetz_testkit::{County, key, network, put, put_encoded};
use serde::Serialize;

use super::{COESFELD, Node};
use crate::bundle::Importer;

const MUNICIPALITY: &str = "03002001";

fn vouch_for_municipality(publisher: PublisherId) -> Change {
    #[derive(Serialize)]
    struct Body {
        ags: &'static str,
        class: &'static str,
        publisher: PublisherId,
    }
    #[derive(Serialize)]
    struct Entry {
        v: u64,
        body: Body,
        kind: &'static str,
        slug: &'static str,
        title: &'static str,
    }
    let entry = Entry {
        v: 1,
        body: Body {
            ags: MUNICIPALITY,
            class: "municipality",
            publisher,
        },
        kind: "vouch",
        slug: "vouch-town",
        title: "Vouch",
    };
    put_encoded(entry.slug, entry.kind, kreisnetz_cbor::encode(&entry))
}

fn bundle(mut counties: [&County; 3]) -> Vec<u8> {
    counties.sort_by_key(|county| county.publisher());
    let mut bytes = Vec::new();
    let mut writer = Writer::new(&mut bytes, network()).unwrap();
    for county in counties {
        let delta = county.delta(Since::Start);
        let entries = delta.entries.into_iter().map(Ok::<_, Infallible>);
        writer
            .write_catalog(county.identity(), &delta.head, &delta.leaves, entries)
            .unwrap();
    }
    writer.finish().unwrap();
    bytes
}

#[test]
fn import_admits_by_vouches_in_the_bundle() {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .unwrap();
    let node = runtime.block_on(Node::start());
    let mut town = County::with_keys(network(), MUNICIPALITY, "Town", key(30), key(31));
    let mut voucher = County::new(COESFELD);
    let mut stranger = County::new(9);
    town.publish(vec![put("kuubu", "kuubu")]);
    stranger.publish(vec![put("mobil", "mobil")]);
    voucher.publish(vec![vouch_for_municipality(town.publisher())]);
    let bytes = bundle([&town, &voucher, &stranger]);

    for is_check in [true, false] {
        let derived = node.view.derived();
        let membership = node.view.membership();
        let mut store_batch = |parts| runtime.block_on(node.storage.import(parts));
        let importer = Importer::new(
            &node.view.reader,
            (&derived, &membership),
            (!is_check).then_some(&mut store_batch),
        );
        let reader = Importer::open(&node.view.reader, bytes.as_slice()).unwrap();
        let data = importer.run(reader).unwrap();
        assert_eq!((data.catalogs.stored, data.catalogs.refused), (2, 1));
        assert_eq!(data.refused[0].reason, "not_admitted");
    }
    let derived = node.view.derived();
    assert!(derived.head(&town.publisher()).is_some());
    assert!(derived.publisher(&stranger.publisher()).is_none());
}
