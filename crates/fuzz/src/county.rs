//! A county with its keys and the catalog that it signs.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use kreisnetz_catalog::{
    Author, Change, Head, HeadClaims, Leaf, NetworkFile, Position, Revision, parse_head, seen_root,
    sign_head, verify_standing_head,
};
use kreisnetz_identity::{
    Ags, Class, Delegation, Digest, Event, IdentityLog, Inception, NetworkId, PublisherId, RootSet,
    SecretKey, Signed, Term, Timestamp, Verified, sign_event,
};

/// The present moment of every run.
pub const START: Timestamp = Timestamp::from_seconds(1_795_000_000);

/// Counties that founded the network.
const FOUNDERS: u8 = 3;

/// A county of the network; it signs one key set after another from its number, so that every run
/// has the same.
#[derive(Clone, Debug)]
pub struct County {
    /// Its identity.
    pub log: IdentityLog,
    /// The bytes of its entries.
    pub entries: BTreeMap<Digest, Vec<u8>>,
    /// The leaves of its newest catalog.
    pub leaves: Vec<Leaf>,
    signing: Arc<SecretKey>,
    newest: Option<Verified<Head>>,
}

/// Returns the network that all founders are in.
#[must_use]
pub fn network() -> NetworkFile {
    let founder = |number| {
        format!(
            "[[founder]]\npublisher = \"{}\"\n",
            County::of(number).log.publisher()
        )
    };
    let founders: String = (0..FOUNDERS).map(founder).collect();
    NetworkFile::parse(&format!(
        "name = \"fuzzed\"\nsalt = \"{}\"\n{founders}",
        "07".repeat(16)
    ))
    .expect("a valid network file")
}

/// Returns the bytes of a small entry.
#[must_use]
pub fn entry(slug: &str) -> Vec<u8> {
    let map = BTreeMap::from([
        ("kind", "asset"),
        ("slug", slug),
        ("title", "Dorfgemeinschaftshaus"),
    ]);
    kreisnetz_canonical::encode(&map)
}

impl County {
    /// Returns the county of a number, with its identity and nothing published.
    #[must_use]
    pub fn of(number: u8) -> Self {
        // Signing an identity takes longer than most runs.
        static COUNTIES: LazyLock<[County; FOUNDERS as usize]> =
            LazyLock::new(|| std::array::from_fn(|number| County::make(number as u8)));
        COUNTIES[usize::from(number)].clone()
    }

    fn make(number: u8) -> Self {
        let network = NetworkId::derive("fuzzed", &[7; 16]);
        let key = |purpose: u8| SecretKey::from_seed(&[number * 16 + purpose; 32]);
        let (roots, next, signing) = ([key(1), key(2), key(3)], [key(4), key(5), key(6)], key(7));
        let set = RootSet::new(
            roots.iter().map(SecretKey::public),
            2,
            next.iter().map(SecretKey::public),
            2,
        );
        let ags: Ags = format!("03{:03}", 351 + u16::from(number))
            .parse()
            .expect("five digits");
        let inception = Inception::new(
            Class::County,
            Some(ags),
            format!("County {number}"),
            network,
            START,
            set,
        );
        let signed = sign_event(
            &Event::Inception(Box::new(inception)),
            &roots.iter().collect::<Vec<_>>(),
        );
        let mut log = IdentityLog::begin(Signed::parse(&signed).expect("an event"), network)
            .expect("an inception");
        let term = Term {
            not_before: START,
            not_after: START.plus(180 * 86_400),
        };
        let delegation = Delegation::new(&log, signing.public(), 1, term, START);
        let signed = sign_event(
            &Event::Delegation(Box::new(delegation)),
            &[&roots[0], &roots[1], &signing],
        );
        log.extend(Signed::parse(&signed).expect("an event"))
            .expect("a delegation");
        Self {
            log,
            entries: BTreeMap::new(),
            leaves: Vec::new(),
            signing: Arc::new(signing),
            newest: None,
        }
    }

    /// Returns whose catalog it is.
    #[must_use]
    pub fn publisher(&self) -> PublisherId {
        self.log.publisher()
    }

    /// Signs a catalog that has these entries, too, and returns its head.
    pub fn publish(&mut self, changes: Vec<(String, String, Vec<u8>)>) -> Verified<Head> {
        let seq = self.newest.as_ref().map_or(0, |head| head.seq) + 1;
        self.entries.extend(
            changes
                .iter()
                .map(|(_, _, entry)| (Digest::of(entry), entry.clone())),
        );
        let put = |(slug, kind, entry): (String, String, _)| Change::Put {
            slug: slug.parse().expect("a slug"),
            kind,
            entry,
        };
        let revision = Revision::of(&self.leaves, changes.into_iter().map(put).collect(), seq, 0)
            .expect("a revision");
        let head = Head::new(HeadClaims {
            position: Position { epoch: 1, seq },
            prev: self.newest.as_ref().map(Verified::digest),
            revision: revision.summary(),
            issued: START,
            expires: START.plus(30 * 86_400),
            seen_root: seen_root([]),
            identity: Author::from(&self.log),
        });
        let head = verify_standing_head(
            parse_head(&sign_head(&head, &self.signing)).expect("a head"),
            &self.log,
        )
        .expect("the own key");
        self.leaves = revision.leaves().to_vec();
        self.newest = Some(head.clone());
        head
    }
}
