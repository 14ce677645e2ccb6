//! Tests of admission during a bundle import.

use std::convert::Infallible;
use std::sync::Arc;

use kreisnetz_bundle::Writer;
use kreisnetz_catalog::{Change, Since};
use kreisnetz_identity::PublisherId;
use kreisnetz_testkit::{County, charter, key, network, put, put_encoded};
use serde::Serialize;

use super::{COESFELD, Node, UELZEN};
use crate::bundle::Importer;

fn vouch_for_partner(publisher: PublisherId) -> Change {
    #[derive(Serialize)]
    struct Body {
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
            class: "partner",
            publisher,
        },
        kind: "vouch",
        slug: "vouch-partner",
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
    // Coesfeld is the only trustee, so its vouch is enough.
    let founders = [COESFELD, UELZEN].map(|number| County::new(number).identity().clone());
    let node = runtime.block_on(Node::start_with(Arc::new(charter("testnet", &founders, 1))));
    let mut partner = County::with_keys(network(), "", "Institut", key(30), key(31));
    let mut voucher = County::new(COESFELD);
    let mut stranger = County::new(9);
    partner.publish(vec![put("kuubu", "kuubu")]);
    stranger.publish(vec![put("mobil", "mobil")]);
    voucher.publish(vec![vouch_for_partner(partner.publisher())]);
    let bytes = bundle([&partner, &voucher, &stranger]);

    for is_check in [true, false] {
        let mut store_batch = |parts| runtime.block_on(node.storage.import(parts));
        let importer = Importer::new(
            node.view.snapshot(),
            (!is_check).then_some(&mut store_batch),
        );
        let reader = Importer::open(&node.view.db, bytes.as_slice()).unwrap();
        let data = importer.run(reader).unwrap();
        assert_eq!((data.catalogs.stored, data.catalogs.refused), (2, 1));
        assert_eq!(data.refused[0].reason, "not_admitted");
    }
    let derived = node.view.snapshot().derived;
    assert!(derived.head(&partner.publisher()).is_some());
    assert!(derived.publisher(&stranger.publisher()).is_none());
}
