//! The example from `docs/api.md`: a query defined in one place works on every interface.

// docs/api.md begins here.
use std::collections::BTreeMap;

use kreisnetz_api::{Document, Query, SearchRequest};
use serde::{Deserialize, Serialize};

use crate::{Answered, Context, Question};

/// How many entries of each kind does a county publish?
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
#[serde(default, deny_unknown_fields)]
pub struct KindsRequest {
    /// Slug, AGS, name or id; `self` for the own county.
    pub county: String,
}

/// `kreisnetz.kinds/1`.
#[derive(Debug, Deserialize, PartialEq, Serialize)]
pub struct KindsData {
    /// Numbers of entries by kind.
    pub kinds: BTreeMap<String, u64>,
}

impl Document for KindsData {
    const SCHEMA: &'static str = "kreisnetz.kinds/1";
}

impl Query for KindsRequest {}

impl Question for KindsRequest {
    const PATH: &'static str = "/v1/publishers/{county}/kinds";
    type Data = KindsData;

    fn answer(&self, context: &Context<'_>) -> Answered<KindsData> {
        let entries = context.catalogs.search(&SearchRequest {
            publisher: vec![self.county.clone()],
            ..SearchRequest::default()
        })?;
        let kinds = entries.data.facets.get("kind").into_iter().flatten();
        let kinds = kinds.map(|kind| (kind.value.clone(), kind.count)).collect();
        Ok(context.catalogs.answer(KindsData { kinds }))
    }
}
// docs/api.md ends here.

use super::world::{START, World};
use crate::{Reading as _, StoppedNode};
use kreisnetz_home::config::Config;

#[tokio::test]
async fn new_query_works_on_stopped_node() {
    let world = World::with_kuubu();
    let (_kept, home) = world.killed();
    let node = StoppedNode::open(&home, &Config::default(), START).unwrap();
    let question = KindsRequest {
        county: "uelzen".to_owned(),
    };
    let uri = question.to_uri(KindsRequest::PATH);
    assert_eq!(uri, "/v1/publishers/uelzen/kinds");
    let asked = node.ask(question).await.unwrap();
    assert_eq!(asked.data.kinds.get("asset"), Some(&1));
}

#[test]
fn docs_contain_example_and_all_paths() {
    let documentation = include_str!("../../../../docs/api.md");
    let (_, example) = include_str!("new_question.rs")
        .split_once("begins here.\n")
        .unwrap();
    let (example, _) = example.split_once("// docs/api.md ends here.").unwrap();
    assert!(
        documentation.contains(example.trim()),
        "docs/api.md lacks:\n{example}"
    );

    struct Paths(Vec<&'static str>);
    impl crate::Visitor for Paths {
        fn visit<Q: Question>(&mut self) {
            self.0.push(Q::PATH);
        }
    }
    let mut paths = Paths(Vec::new());
    crate::each(&mut paths);
    for path in paths.0 {
        assert!(documentation.contains(&format!("`{path}")), "{path}");
    }
}
