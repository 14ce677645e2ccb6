//! Converts entries back into drafts, and reads and writes the comment that states a draft's base.

use std::sync::Arc;

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{ApiResponse, AssetDrafts, DraftRequest, DraftText, Moment, moment_of};
use kreisnetz_entries::entry::{Entry, EntryRef};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::reference::EntryName;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::schema::{self, Field, SetBy, Shape};
use kreisnetz_entries::tree::{Tree, TreeMap};
use kreisnetz_entries::{EntryKey, Slug};
use kreisnetz_home::store::read_failure;
use kreisnetz_replica::derived::KnownPublisher;
use kreisnetz_replica::{Resolved, Scope, Snapshot};
use kreisnetz_store::StoreReader;
use toml::Table;
use toml_edit::{DocumentMut, InlineTable, Value};

use crate::owner::IdentityOwner;
use crate::{Announce, Authoring, PlanSources, blocking};

/// Start of the comment that states a draft's base. It continues with `SLUG@DIGEST`.
const HEADER: &str = "# kreisnetz:";

impl<N: Announce> Authoring<N> {
    /// Returns one of our entries as a draft. Before the first publication, that includes the
    /// profile and the `node` entry.
    pub async fn draft(&self, request: DraftRequest) -> Result<ApiResponse<DraftText>, Failure> {
        let sources = self.sources.clone();
        let draft = blocking(move || {
            let snapshot = sources.snapshot();
            let resolved = snapshot.resolve_text(&request.slug, Scope::Own)?;
            if resolved.pin().is_some() {
                return Err(failure!("error-usage-slug", value = request.slug)
                    .hint(msg!("hint-usage-edit_release")));
            }
            load(&sources, &snapshot, &resolved)
        });
        Ok(self.sources.respond(draft.await?))
    }

    /// Returns our own assets as drafts, each with the commit of its published files.
    pub async fn asset_drafts(&self) -> Result<ApiResponse<AssetDrafts>, Failure> {
        let sources = self.sources.clone();
        let items = blocking(move || {
            let snapshot = sources.snapshot();
            let assets = sources.all_published(Kind::Asset)?;
            let own = assets.iter().filter(|entry| entry.mirror().is_none());
            own.map(|entry| {
                Ok(DraftText {
                    commit: entry.commit().map(str::to_owned),
                    erased_at: last_erasure(&sources, &snapshot, entry.slug())?,
                    ..load(
                        &sources,
                        &snapshot,
                        &snapshot.resolved(EntryKey::new(snapshot.own_id(), entry.slug().clone())),
                    )?
                })
            })
            .collect()
        });
        Ok(self.sources.respond(AssetDrafts {
            items: items.await?,
        }))
    }
}

/// Returns when a release of `asset` was last erased.
fn last_erasure(
    sources: &PlanSources,
    snapshot: &Snapshot,
    asset: &Slug,
) -> Result<Option<Moment>, Failure> {
    let leaves = sources.release_leaves(asset)?;
    let erasures = leaves.iter().filter(|leaf| leaf.is_erased());
    let own = snapshot.derived.publisher(&snapshot.own_id());
    let head = own.and_then(|own| own.head.as_ref());
    let Some((head, last)) = head.zip(erasures.max_by_key(|leaf| leaf.rev())) else {
        return Ok(None);
    };
    let signed = snapshot.db.signed_at(head, last).map_err(read_failure)?;
    Ok(Some(moment_of(signed)))
}

/// Returns the draft of the published entry `slug`, or else of its [`initial`] version.
fn load(
    sources: &PlanSources,
    snapshot: &Snapshot,
    resolved: &Resolved,
) -> Result<DraftText, Failure> {
    let slug = &resolved.key.slug;
    let db = &sources.store_view.db;
    let mut draft = DraftText {
        slug: Some(slug.to_string()),
        ..DraftText::default()
    };
    if let Some(entry) = sources.published(slug)? {
        if matches!(entry.kind(), Some(Kind::Vouch | Kind::Recall)) {
            return Err(failure!("error-usage-not_editable"));
        }
        draft.text = of(db, &entry);
        draft.based_on = vec![entry.digest().to_string()];
    } else if let Ok(kind) = slug.as_str().parse::<Kind>()
        && let Some(fields) = initial(sources, kind)
    {
        draft.text = fields.to_string();
    } else {
        snapshot.require_live(resolved, snapshot.state(resolved)?)?;
        // It was published between the two reads.
        return Err(ErrorCode::ExpectationFailed.into());
    }
    Ok(draft)
}

/// Whether `text` is a copy of a published entry, as [`with_header`] writes it.
pub fn is_copy(text: &str) -> bool {
    text.lines().any(|line| line.starts_with(HEADER))
}

/// Whether `text` is meant as a draft, even if it has errors. Other TOML has no `kind` at its top.
pub fn is_draft(text: &str) -> bool {
    if let Ok(fields) = text.parse::<Table>() {
        return fields.contains_key("kind");
    }
    let mut top = text.lines().take_while(|line| !line.starts_with('['));
    top.any(|line| {
        line.split_once('=')
            .is_some_and(|(key, _)| key.trim_end() == "kind")
    })
}

/// Returns the text of `draft`, below a comment with its base if it has one.
pub fn with_header(draft: &DraftText) -> String {
    match (&draft.slug, draft.based_on.first()) {
        (Some(slug), Some(base)) => format!("{HEADER} {slug}@{base}\n{}", draft.text),
        _ => draft.text.clone(),
    }
}

/// Reads the draft of the entry `slug`, or of a new one. The comment of [`with_header`] never
/// changes the slug.
///
/// # Errors
///
/// `usage` if that comment names another entry, since it is then unclear which one is meant.
pub fn from_file(path: String, slug: Option<&str>, text: String) -> Result<DraftText, Failure> {
    let header = text.lines().find_map(|line| {
        let parts = Reference::split(line.strip_prefix(HEADER)?.trim());
        Some((parts.name, parts.version?))
    });
    let based_on = match header {
        Some((original, base)) if Some(original) == slug => vec![base.to_owned()],
        Some((original, _)) => {
            return Err(
                failure!("error-usage-draft_copy", file = path, slug = original)
                    .hint(msg!("hint-usage-draft_copy", slug = original)),
            );
        }
        None => Vec::new(),
    };
    Ok(DraftText {
        slug: slug.map(str::to_owned),
        based_on,
        path,
        text,
        ..DraftText::default()
    })
}

/// Returns the first version of the profile or of the `node` entry.
pub(crate) fn initial(sources: &PlanSources, kind: Kind) -> Option<Table> {
    let snapshot = sources.snapshot();
    let owner =
        IdentityOwner::from_identity(&snapshot.derived.publisher(&snapshot.own_id())?.identity)?;
    let name = owner.full_name();
    let contact = sources.contact.as_str();

    match kind {
        Kind::County if !contact.is_empty() => {
            let mut fields = toml::toml! {
                kind = "county"
                title = name
                contact = { role = "Digitalisierung", email = contact }
            };
            if let IdentityOwner::County(county) = owner {
                fields.insert(
                    "summary".into(),
                    format!("{} in {}.", county.full_name(), county.land()).into(),
                );
            }
            Some(fields)
        }
        Kind::Node => {
            let title = format!("Knoten {name}");
            let peer_id = sources.this_node()?.peer_id;
            Some(toml::toml! {
                kind = "node"
                title = title
                nodes = [{ peer_id = peer_id }]
            })
        }
        _ => None,
    }
}

/// Returns the fields of `entry` as a draft has them.
pub(crate) fn fields(db: &StoreReader, entry: &Entry) -> Table {
    // `of` writes the text with a TOML library, so it always parses.
    of(db, entry).parse().unwrap_or_default()
}

/// Formats the reference `to` for the field `about`.
pub(crate) fn about(db: &StoreReader, to: &EntryRef) -> String {
    Converter { db }.reference(to)
}

/// Converts an entry back into a TOML draft. Unknown fields are kept.
pub(crate) fn of(db: &StoreReader, entry: &Entry) -> String {
    let schema = entry.kind().map(schema::of);
    let envelope = schema.map(schema::envelope).unwrap_or_default();
    let mut root = entry.root().clone();
    root.remove("body");
    let converter = Converter { db };
    let mut values = converter.table(&root, &envelope);
    if let Some(body) = entry.body() {
        values.extend(converter.table(body, schema.map_or(&[][..], |schema| schema.body)));
    }
    let mut document = DocumentMut::new();
    for (key, value) in values {
        document.insert(key, toml_edit::value(value));
    }
    document.to_string()
}

struct Converter<'a> {
    db: &'a StoreReader,
}

impl Converter<'_> {
    /// Returns the fields of `map` that belong in a draft, in schema order.
    fn table<'t>(&self, map: &'t TreeMap, fields: &[Field]) -> Vec<(&'t str, Value)> {
        let index = |key: &str| fields.iter().position(|field| field.name == key);
        let mut pairs: Vec<_> = map.iter().collect();
        pairs.sort_by_key(|(key, _)| index(key).unwrap_or(usize::MAX));
        let values = pairs.into_iter().filter_map(|(key, tree)| {
            let field = index(key).map(|index| &fields[index]);
            field
                .is_none_or(|field| field.set_by != SetBy::Publish)
                .then(|| (key, self.value(tree, field.map(|field| &field.shape))))
        });
        values.collect()
    }

    fn value(&self, tree: &Tree, shape: Option<&Shape>) -> Value {
        match (tree, shape) {
            (Tree::Uint(cents), Some(Shape::Euro)) => {
                format!("{}.{:02}", cents / 100, cents % 100).into()
            }
            (Tree::Uint(number), _) => {
                i64::try_from(*number).map_or_else(|_| number.to_string().into(), Value::from)
            }
            (Tree::Negative(number), _) => (*number).into(),
            (Tree::Bool(value), _) => (*value).into(),
            (Tree::Text(text), _) => text.as_str().into(),
            (Tree::Bytes(bytes), _) => hex::encode(bytes).into(),
            (Tree::List(items), _) => {
                let item_shape = match shape {
                    Some(Shape::List {
                        element: item_shape,
                        ..
                    }) => Some(*item_shape),
                    _ => None,
                };
                items
                    .iter()
                    .map(|item| self.value(item, item_shape))
                    .collect()
            }
            (Tree::Map(map), _) => self.map_value(map, shape),
        }
    }

    /// Converts a map to a plain text if it only has a German one, or else to a reference or a table.
    fn map_value(&self, map: &TreeMap, shape: Option<&Shape>) -> Value {
        if let Some(Shape::LangLine { .. } | Shape::LangText { .. }) = shape
            && let [("de", text)] = map.iter().collect::<Vec<_>>()[..]
        {
            return self.value(text, None);
        }
        if let Some(to) = EntryRef::from_map(map) {
            return self.reference(&to).into();
        }

        let fields = match shape {
            Some(Shape::Table(fields)) => *fields,
            _ => &[],
        };
        InlineTable::from_iter(self.table(map, fields)).into()
    }

    /// Formats the reference `to` for a draft.
    fn reference(&self, to: &EntryRef) -> String {
        let publisher = to.publisher();
        let name = match self.db.identity(&publisher) {
            Ok(Some(identity)) => KnownPublisher::new(Arc::new(identity)).slug(),
            _ => publisher.to_string(),
        };

        EntryName::new(&name, to.slug()).into()
    }
}
