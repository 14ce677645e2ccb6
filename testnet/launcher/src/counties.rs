//! The official list of counties, used to select nodes and assign their slugs.

use std::collections::BTreeMap;

/// The official list of German counties, as CSV. Its attribution and licence are stored next to the
/// file.
const LIST: &str = include_str!("../../../crates/entries/data/counties.csv");

/// AGS codes of the demo counties.
const DEMO: [&str; 8] = [
    "03360", "03354", "05558", "07231", "08336", "09374", "12069", "13075",
];

/// A county or independent city.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct County {
    /// The official five-digit AGS.
    pub ags: String,
    /// Official name without "Landkreis" or "Stadt".
    pub(crate) name: String,
    /// Short name used on the command line.
    pub slug: String,
}

/// Returns the first `count` counties, starting with the demo counties.
pub fn first(count: usize) -> Vec<County> {
    let mut all = official();
    all.sort_by_key(|county| {
        let rank = DEMO
            .iter()
            .position(|ags| *ags == county.ags)
            .unwrap_or(DEMO.len());
        (rank, county.ags.clone())
    });
    all.truncate(count);
    all
}

/// Finds a county by slug, AGS or unambiguous name.
pub(crate) fn find(name: &str) -> Option<County> {
    let slug = slugify(name);
    official()
        .into_iter()
        .find(|county| county.ags == name || county.slug == slug)
}

/// Returns all counties, ordered by AGS.
pub(crate) fn official() -> Vec<County> {
    let rows = rows();
    let mut name_counts = BTreeMap::<String, usize>::new();
    for row in &rows {
        *name_counts.entry(slugify(&row.name)).or_default() += 1;
    }

    rows.into_iter()
        .map(|row| {
            let base = slugify(&row.name);
            let slug = match (name_counts[&base], row.is_city) {
                (1, _) => base,
                (_, true) => format!("{base}-stadt"),
                (_, false) => format!("{base}-land"),
            };
            County {
                ags: row.ags,
                name: row.name,
                slug,
            }
        })
        .collect()
}

/// Converts a name to a lowercase ASCII slug.
pub(crate) fn slugify(name: &str) -> String {
    let mut slug = String::with_capacity(name.len());
    for c in name.chars().flat_map(char::to_lowercase) {
        match c {
            'ä' => slug.push_str("ae"),
            'ö' => slug.push_str("oe"),
            'ü' => slug.push_str("ue"),
            'ß' => slug.push_str("ss"),
            'a'..='z' | '0'..='9' => slug.push(c),
            _ if slug.is_empty() || slug.ends_with('-') => {}
            _ => slug.push('-'),
        }
    }
    slug.truncate(slug.trim_end_matches('-').len());
    slug
}

struct Row {
    ags: String,
    name: String,
    is_city: bool,
}

fn rows() -> Vec<Row> {
    let mut reader = csv::Reader::from_reader(LIST.as_bytes());
    let rows = reader.records().filter_map(Result::ok).map(|record| {
        let field = |index: usize| record.get(index).unwrap_or_default().to_owned();
        Row {
            ags: field(0),
            name: field(1),
            is_city: field(2) == "kreisfreie_stadt",
        }
    });
    rows.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn slugs_are_unique() {
        let all = official();
        assert_eq!(all.len(), 401);
        assert_eq!(
            all.iter()
                .map(|county| &county.slug)
                .collect::<BTreeSet<_>>()
                .len(),
            401
        );
        assert!(
            all.iter()
                .all(|county| county.ags.len() == 5 && county.slug.len() <= 64)
        );
    }

    #[test]
    fn same_named_county_and_city_get_distinct_slugs() {
        let slugs: Vec<String> = official().into_iter().map(|county| county.slug).collect();
        for slug in [
            "muenchen-land",
            "muenchen-stadt",
            "leipzig-land",
            "leipzig-stadt",
        ] {
            assert!(slugs.iter().any(|known| known == slug), "{slug}");
        }
        assert_eq!(
            slugs.iter().filter(|slug| slug.ends_with("-stadt")).count(),
            22
        );
    }

    #[test]
    fn slugifies_official_names() {
        assert_eq!(slugify("Lüchow-Dannenberg"), "luechow-dannenberg");
        assert_eq!(slugify("Neustadt a.d.Waldnaab"), "neustadt-a-d-waldnaab");
        assert_eq!(
            slugify("Wunsiedel i.Fichtelgebirge"),
            "wunsiedel-i-fichtelgebirge"
        );
        assert_eq!(slugify("Meißen"), "meissen");
    }

    #[test]
    fn demo_counties_come_first() {
        let first = first(10);
        assert_eq!(first[0].slug, "uelzen");
        assert_eq!(first[1].slug, "luechow-dannenberg");
        assert_eq!(first[8].ags, "01001");
        assert_eq!(first[9].ags, "01002");
    }
}
