//! A [`ProposalService`] with one entry and one proposal. It records posted forms and fails to store them.

use std::sync::Mutex;

use kreisnetz_api::Operation;
use kreisnetz_api::failure::Failure;
use kreisnetz_authoring::editing::{
    Action, Edit, EntryChange, FileChange, Preview, Proposal, ProposalService, Summary, User,
    Values,
};

use super::attack::MARKUP;
use kreisnetz_testworld::world::at;

pub(super) const ID: &str = "0123456789abcdef";

pub(super) struct FakeProposals {
    user: User,
    kind: &'static str,
    /// The form values that the fake returns for any published entry.
    values: Values,

    pub(super) posted: Mutex<Option<Edit>>,
}

impl Default for FakeProposals {
    fn default() -> Self {
        Self::new("asset", Values::new())
    }
}

impl FakeProposals {
    pub(super) fn new(kind: &'static str, values: Values) -> Self {
        let user = User {
            name: MARKUP.to_owned(),
            is_approver: true,
            four_eyes: false,
        };
        Self {
            user,
            kind,
            values,
            posted: Mutex::default(),
        }
    }

    fn summary(&self) -> Summary {
        Summary {
            is_release: false,
            id: ID.to_owned(),
            action: Action::Change {
                slug: "entry".to_owned(),
            },
            kind: self.kind.to_owned(),
            title: MARKUP.to_owned(),
            author: MARKUP.to_owned(),
            changed: at(0),
        }
    }
}

fn read_only<T>() -> Result<T, Failure> {
    Err(Failure::internal("no storage"))
}

impl ProposalService for FakeProposals {
    fn user(&self) -> &User {
        &self.user
    }

    fn start(&self, action: &Action) -> Result<Proposal, Failure> {
        let (kind, slug, values) = match action {
            Action::New { kind } => (kind.as_str(), None, Values::new()),
            Action::Use { .. } => ("adoption", None, Values::new()),
            Action::Change { slug } => (self.kind, Some(slug.clone()), self.values.clone()),
            _ => (self.kind, None, Values::new()),
        };
        Ok(Proposal {
            summary: Summary {
                action: action.clone(),
                kind: kind.to_owned(),
                ..self.summary()
            },
            is_saved: false,
            is_outdated: false,
            slug,
            values,
            suggested: Default::default(),
            base: String::new(),
            files: Vec::new(),
        })
    }

    fn load(&self, _: &str) -> Result<Proposal, Failure> {
        Ok(Proposal {
            summary: self.summary(),
            is_saved: true,
            ..self.start(&self.summary().action)?
        })
    }

    fn was_closed(&self, _: &str) -> Result<bool, Failure> {
        Ok(false)
    }

    fn save(&self, edit: &Edit) -> Result<Proposal, Failure> {
        *self.posted.lock().unwrap() = Some(edit.clone());
        read_only()
    }

    fn suggest(&self, _: &str) -> Values {
        Values::new()
    }

    fn preview(&self, _: &str) -> Result<Preview, Failure> {
        let planned = serde_json::json!({
            "op": "change", "ref": "luechow-dannenberg/entry", "kind": self.kind, "bytes": 1,
            "licence": self.values.get("licence"), "version": self.values.get("version"),
            "fields": [{"field": "words", "after": MARKUP}, {"field": "commit", "after": MARKUP}],
        });
        let change = EntryChange {
            planned: serde_json::from_value(planned).unwrap(),
            values_before: Values::new(),
            values_after: self.values.clone(),
            files: vec![FileChange {
                op: Operation::Add,
                path: MARKUP.to_owned(),
                size_bytes: 1,
            }],
        };
        Ok(Preview {
            changes: vec![change],
            contact_details: vec!["0581 820000".to_owned()],
            digest: Some(String::new()),
            ..Preview::default()
        })
    }

    fn approve(&self, _: &str, _: &str) -> Result<Vec<String>, Failure> {
        read_only()
    }

    fn discard(&self, _: &str) -> Result<(), Failure> {
        read_only()
    }

    fn list(&self) -> Result<Vec<Summary>, Failure> {
        Ok(vec![self.summary()])
    }

    fn decisions(&self) -> Result<Vec<kreisnetz_authoring::editing::Decision>, Failure> {
        Ok(Vec::new())
    }

    fn mark_read(&self, _: &str) -> Result<(), Failure> {
        Ok(())
    }
}
