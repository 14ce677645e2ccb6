//! Generates the initial `county` and `node` drafts from the official county list.

use kreisnetz_entries::county::{self, County, CountyType};
use kreisnetz_entries::json_schema::directive;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::text;
use kreisnetz_identity::Ags;
use toml_edit::{ArrayOfTables, DocumentMut, InlineTable, Item, Table, Value, value};

use super::owner::IdentityOwner;

/// Header comment for the drafts of publishers that are not counties.
const UNLISTED_HEADER: &str =
    "# The summary and the contact are suggestions. Edit them as needed.\n";
/// Footer comment of the `node` draft.
const NODE_FOOTER: &str = "# The node always publishes its current peer id and addresses, ignoring the values here. See: kreisnetz help reachability\n";
/// Version of the EU region codes (NUTS) in the official county list.
const NUTS_VERSION: i64 = 2024;
/// Maximum number of decimal places in a draft.
const DECIMAL_PLACES_MAX: usize = 4;

/// Returns the draft of the publisher's profile.
pub fn profile(owner: &IdentityOwner, contact: &str) -> String {
    let draft = match owner {
        IdentityOwner::County(county) => self::county(county, contact),
        IdentityOwner::Municipality { ags, name } => municipality(*ags, name, contact),
        IdentityOwner::Partner { name } => partner(name, contact),
    };
    directive(Kind::County) + &draft
}

fn municipality(ags: Ags, name: &str, contact: &str) -> String {
    let mut draft = DocumentMut::new();
    draft["kind"] = value("county");
    draft["title"] = value(name);
    let location = county::by_ags(ags)
        .map(|county| format!(" im Gebiet {}, {}", county.full_name(), county.land()))
        .unwrap_or_default();
    draft["summary"] = value(format!("Gemeinde {name}{location}."));
    draft["level"] = value("municipality");
    draft["ags"] = value(ags.as_str());
    draft["short_name"] = value(text::slugify(name));
    draft["contact"] = contact_table(contact);
    format!("{UNLISTED_HEADER}{draft}")
}

fn partner(name: &str, contact: &str) -> String {
    let mut draft = DocumentMut::new();
    draft["kind"] = value("county");
    draft["title"] = value(name);
    draft["summary"] = value(format!(
        "{name} stellt bereit, was Landkreise nachnutzen können."
    ));
    draft["level"] = value("partner");
    draft["short_name"] = value(text::slugify(name));
    draft["contact"] = contact_table(contact);
    format!("{UNLISTED_HEADER}{draft}")
}

fn contact_table(contact: &str) -> Item {
    inline([
        ("role", "Digitalisierung".into()),
        ("email", contact.into()),
    ])
}

fn county(county: &County, contact: &str) -> String {
    let is_city = county.county_type() == CountyType::City;
    let mut draft = DocumentMut::new();
    draft["kind"] = value("county");
    draft["title"] = value(county.full_name());
    draft["summary"] = value(format!("{} in {}.", county.full_name(), county.land()));
    draft["level"] = value(if is_city { "city" } else { "county" });
    draft["ags"] = value(county.ags().as_str());
    draft["short_name"] = value(county.slug());
    draft["nuts3"] = inline([
        ("code", county.nuts3().into()),
        ("version", NUTS_VERSION.into()),
    ]);
    draft["population"] = population(county);
    draft["area_km2"] = number(county.area_km2());
    let (lat, lon) = county.position();
    if let (Some(lat), Some(lon)) = (number(lat).into_value().ok(), number(lon).into_value().ok()) {
        draft["position"] = inline([("lat", lat), ("lon", lon)]);
    }
    draft["contact"] = contact_table(contact);
    let source = "# Name, keys, size and position come from the official list. Enter your office under `contact`.\n";
    format!("{source}{draft}")
}

/// Returns the draft of the `node` entry. The running node adds its addresses later.
pub fn node(owner: &IdentityOwner, peer_id: &str) -> String {
    let mut draft = DocumentMut::new();
    draft["kind"] = value("node");
    draft["title"] = value(format!("Knoten {}", owner.full_name()));
    let mut node_table = Table::new();
    node_table["peer_id"] = value(peer_id);
    let mut nodes = ArrayOfTables::new();
    nodes.push(node_table);
    draft["nodes"] = Item::ArrayOfTables(nodes);
    format!("{}{draft}{NODE_FOOTER}", directive(Kind::Node))
}

fn population(county: &County) -> Item {
    let day = county.population_date().parse::<toml_edit::Datetime>();
    // The embedded list is tested, and draft validation would catch an invalid date.
    let day = day.map_or_else(|_| Value::from(county.population_date()), Value::from);
    let count = i64::try_from(county.population()).unwrap_or(i64::MAX);
    inline([
        ("value", count.into()),
        ("date", day),
        ("source", "Destatis".into()),
    ])
}

fn inline<const N: usize>(pairs: [(&str, Value); N]) -> Item {
    Item::Value(Value::InlineTable(InlineTable::from_iter(pairs)))
}

/// Parses a decimal number, truncated to `DECIMAL_PLACES_MAX` places.
fn number(text: &str) -> Item {
    let end = text.find('.').map_or(text.len(), |point| {
        text.len().min(point + 1 + DECIMAL_PLACES_MAX)
    });
    text[..end]
        .parse::<Value>()
        .map_or_else(|_| value(text), Item::Value)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use kreisnetz_entries::county;

    use super::IdentityOwner;

    #[test]
    fn initial_profile_contains_the_official_county_data() {
        let draft = super::profile(
            &IdentityOwner::County(county::find("uelzen").unwrap()),
            "digital@uelzen.example",
        );
        for line in [
            "title = \"Landkreis Uelzen\"",
            "ags = \"03360\"",
            "nuts3 = { code = \"DE93A\", version = 2024 }",
            "population = { value = 92572, date = 2018-12-31, source = \"Destatis\" }",
            "area_km2 = 1462.59",
            "position = { lat = 52.9873, lon = 10.5358 }",
        ] {
            assert!(draft.contains(line), "{line}\n{draft}");
        }
    }

    #[test]
    fn generated_draft_contains_no_network_addresses() {
        let draft = super::node(
            &IdentityOwner::County(county::find("03354").unwrap()),
            "12D3KooWX",
        );
        let table: toml::Table = toml::from_str(&draft).unwrap();
        assert_eq!(table["nodes"][0]["peer_id"].as_str(), Some("12D3KooWX"));
        assert!(table["nodes"][0].get("addresses").is_none());
    }
}
