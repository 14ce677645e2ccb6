//! Asks which of our entries the files replace.

use kreisnetz_api::DraftText;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_authoring::share::fields::AssetFields;
use kreisnetz_authoring::share::{Predecessor, Share};
use kreisnetz_entries::schema::FieldName;

use crate::client::Client;
use crate::commands::publish::latest::is_published;
use crate::prompts::Choice;
use crate::session::Session;

/// Stands for a new entry among the slugs of those that could be replaced.
const NEW_ENTRY: &str = "";

/// Fails if nobody can be asked whether the `likely` entry is meant.
pub(super) async fn require_certainty(
    session: &Session<'_>,
    client: &Client,
    share: &Share,
    likely: Predecessor<'_>,
) -> Result<(), Failure> {
    // The same bytes are the same document, so that a script can be repeated.
    if likely.is_certain
        || session.is_interactive()
        || is_published(client, share, likely.entry).await
    {
        return Ok(());
    }
    let slug = likely.entry.slug.as_deref().unwrap_or_default();
    let fields = AssetFields::of(likely.entry);
    let title = fields.text(FieldName::Title).unwrap_or_default();
    Err(failure!(
        "error-missing_input-predecessor",
        file = share.name(),
        slug,
        title
    )
    .hint(msg!("hint-missing_input-predecessor", slug)))
}

pub(super) fn by_slug<'a>(assets: &'a [DraftText], slug: &str) -> Result<&'a DraftText, Failure> {
    let found = assets
        .iter()
        .find(|asset| asset.slug.as_deref() == Some(slug));
    found.ok_or_else(|| {
        failure!("error-not_found-own_asset", value = %slug).hint(msg!("hint-not_found-own_asset"))
    })
}

/// Asks whether the `likely` entry is replaced, or another one. Enter chooses `default`.
pub(super) fn ask_replaced<'a>(
    session: &mut Session<'_>,
    assets: &'a [DraftText],
    likely: &DraftText,
    default: Option<&DraftText>,
) -> Result<Option<&'a DraftText>, Failure> {
    let language = session.screen.language;
    let choice = |asset: &DraftText| {
        let slug = asset.slug.as_deref().unwrap_or_default();
        let names = msg!(
            "document-replace-entry",
            slug,
            title = AssetFields::of(asset)
                .text(FieldName::Title)
                .unwrap_or_default()
        );
        Choice::new(slug, &language.say(names))
    };
    let new_entry = || Choice::new(NEW_ENTRY, &language.say(msg!("document-replace-none")));
    let choices = vec![
        default.map_or_else(new_entry, choice),
        choice(likely),
        new_entry(),
    ];
    let slug = session.choose(msg!("document-replace"), choices, |slug| {
        Ok(vec![choice(by_slug(assets, slug)?)])
    })?;
    Ok(by_slug(assets, &slug).ok())
}
