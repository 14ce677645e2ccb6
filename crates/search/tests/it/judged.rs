//! Relevance judgments. Each query lists exactly the corpus entries that a county employee would
//! expect.

use crate::{Library, corpus, slugs};

/// Category, query text and expected slugs.
type Judgment = (&'static str, &'static str, &'static [&'static str]);

const JUDGMENTS: &[Judgment] = &[
    ("inflection", "Bürgerbusse", &["buergerbus"]),
    ("inflection", "Führerscheine", &["fuehrerschein"]),
    ("inflection", "Integrationslotse", &["integrationslotsen"]),
    (
        "inflection",
        "ehrenamtlich",
        &["buergerbus", "ehrenamtskarte", "volunteers"],
    ),
    ("inflection", "Gästekarten", &["tourismus"]),
    ("inflection", "Feuerwehr", &["feuerwehr"]),
    ("inflection", "Ladesäule", &["ladesaeulen"]),
    ("inflection", "Lastenrad", &["lastenrad"]),
    ("inflection", "Mitfahrbank", &["mitfahrbank"]),
    ("inflection", "buchen", &["landraeume", "appointments"]),
    ("inflection", "Hebamme", &["hebammen"]),
    ("inflection", "Notfalldosen", &["notfalldose"]),
    ("inflection", "Wanderweg", &["wanderwege"]),
    ("umlaut", "Muellabfuhr", &["muell-app"]),
    ("umlaut", "Fuehrerschein", &["fuehrerschein"]),
    ("umlaut", "Burgerbus", &["buergerbus"]),
    ("umlaut", "Maengelmelder", &["maengelmelder"]),
    ("umlaut", "GAESTEKARTE", &["tourismus"]),
    ("umlaut", "Sperrmull", &["sperrmuell"]),
    ("umlaut", "Buecherei", &["bibliothek"]),
    ("hyphen", "Kitanavigator", &["kita-navigator"]),
    ("hyphen", "Bürger-Bus", &["buergerbus"]),
    ("hyphen", "eAkte", &["e-akte"]),
    ("hyphen", "E-Akte", &["e-akte"]),
    ("hyphen", "KFZ Zulassung", &["kfz-zulassung"]),
    ("hyphen", "Müllabfuhrkalender", &["muell-app"]),
    ("hyphen", "Geo-Portal", &["geoportal"]),
    ("compound", "Bus", &["buergerbus", "rufbus", "on-demand"]),
    ("compound", "Busse", &["buergerbus", "rufbus", "on-demand"]),
    (
        "compound",
        "Antrag",
        &["bauantrag-online", "elterngeld", "wohngeld", "agraranträge"],
    ),
    (
        "compound",
        "Kataster",
        &[
            "baulueckenkataster",
            "solarkataster",
            "wanderwege",
            "abwasser",
        ],
    ),
    ("compound", "Müll", &["muell-app", "sperrmuell"]),
    (
        "compound",
        "Beratung",
        &[
            "dolmetscherpool",
            "schuldnerberatung",
            "energieberatung",
            "gruendung",
            "telemedizin",
        ],
    ),
    ("compound", "Pflege", &["pflegeportal", "denkmalpflege"]),
    (
        "compound",
        "Ehrenamt",
        &["buergerbus", "ehrenamtskarte", "volunteers"],
    ),
    (
        "compound",
        "Schule",
        &["schulanmeldung", "musikschule", "volkshochschule"],
    ),
    ("compound", "Wasser", &["trinkwasser", "hochwasserpegel"]),
    (
        "compound",
        "Arzt",
        &["buergerbus", "gemeindeschwester", "telemedizin"],
    ),
    (
        "compound",
        "Melder",
        &["waldbrand", "maengelmelder", "leerstand"],
    ),
    ("compound", "Verwaltung", &["friedhof", "digital-fit"]),
    ("compound", "Strategie", &["digitalstrategie"]),
    ("compound", "Bibliothek", &["bibliothek"]),
    ("compound", "Volkshochschule", &["volkshochschule"]),
    ("compound", "Warnung", &["katastrophenwarnung"]),
    (
        "compound",
        "Beteiligung",
        &["jugendbeteiligung", "buergerbeteiligung"],
    ),
    ("compound", "Kind", &["kita-navigator", "schulanmeldung"]),
    ("compound", "Amt", &["terminvergabe", "ehrenamtskarte"]),
    ("compound", "Musik", &["musikschule"]),
    ("compound", "Solar", &["solarkataster"]),
    ("compound", "Radweg", &["radwege"]),
    ("parts", "Seniorentablet", &["seniorennetz"]),
    ("several words", "Bus Dorf", &["buergerbus"]),
    ("several words", "Sperrmüll anmelden", &["sperrmuell"]),
    (
        "several words",
        "wie kann ich Wohngeld beantragen?",
        &["wohngeld"],
    ),
    ("several words", "Bauantrag digital", &["bauantrag-online"]),
    ("false friend", "Burg", &["burgentour"]),
    ("false friend", "Eis", &[]),
    ("false friend", "Buch", &["bibliothek", "vergabe"]),
    ("false friend", "Rat", &["ratsinfo"]),
    (
        "false friend",
        "Ort",
        &["seelische-gesundheit", "energieberatung", "mitfahrbank"],
    ),
    ("english", "volunteers", &["volunteers"]),
    ("english", "volunteering", &["volunteers"]),
    ("english", "appointments", &["appointments"]),
    ("english", "village", &["on-demand"]),
    ("english", "dataset", &["open-data"]),
    ("english", "the offices", &["open-data", "appointments"]),
    ("typing error", "Bürgrebus", &["buergerbus"]),
    ("typing error", "Führerschien", &["fuehrerschein"]),
    ("typing error", "Wohngelt", &["wohngeld"]),
    ("typing error", "Hebamen", &["hebammen"]),
    ("typing error", "Apotekenbote", &["apothekenbote"]),
    ("typing error", "volunters", &["volunteers"]),
    ("nonsense", "Quxolibrax", &[]),
    ("nonsense", "xyzzy", &[]),
    ("nonsense", "blorptangel", &[]),
    ("nonsense", "asdfghjkl", &[]),
    (
        "half of the words",
        "Bus Quxolibrax",
        &["buergerbus", "rufbus"],
    ),
    ("nonsense", "\"\" ()", &[]),
];

/// Queries for the held-out entries, which were not used to tune the search.
const HELD_OUT: &[Judgment] = &[
    ("inflection", "Impftermin", &["impftermine"]),
    ("inflection", "Loipen", &["loipen"]),
    ("inflection", "Drohnen", &["deichschau"]),
    ("inflection", "Urkunde", &["stadtarchiv"]),
    ("inflection", "Reparaturcafe", &["repair"]),
    ("umlaut", "Fundbuero", &["fundbuero"]),
    ("umlaut", "Babybegruessungsdienst", &["babybesuch"]),
    ("umlaut", "Waermeplanung", &["heizspiegel"]),
    ("umlaut", "Schulertickets", &["schuelerticket"]),
    ("hyphen", "Ersthelferalarmierung", &["rettungskette"]),
    ("hyphen", "Obstbaum-Börse", &["obstbaum"]),
    ("compound", "Jagd", &["jagdschein"]),
    ("compound", "Genehmigung", &["baugenehmigung"]),
    ("compound", "Wohnung", &["wohnberechtigung"]),
    ("compound", "Ticket", &["schuelerticket"]),
    ("compound", "Stall", &["stallbau"]),
    ("compound", "Familie", &["pflegefamilien", "newcomers"]),
    ("compound", "Hitze", &["hitzeplan"]),
    ("compound", "Frau", &["frauenhaus"]),
    (
        "compound",
        "Förderung",
        &["vereinsfoerderung", "wohnberechtigung"],
    ),
    ("compound", "Archiv", &["stadtarchiv"]),
    ("compound", "Glasfaser", &["glasfaserkarte"]),
    ("compound", "Paten", &["lernpaten"]),
    ("compound", "Kind", &["pflegefamilien"]),
    ("compound", "Verein", &["vereinsfoerderung"]),
    ("compound", "Karte", &["glasfaserkarte", "schuelerticket"]),
    ("compound", "Plan", &["hitzeplan", "heizspiegel"]),
    ("compound", "Helfer", &["rettungskette", "lernpaten"]),
    ("compound", "Schein", &["jagdschein", "wohnberechtigung"]),
    ("compound", "Baum", &["obstbaum"]),
    ("false friend", "Bär", &[]),
    ("false friend", "Ei", &[]),
    ("false friend", "Schau", &["deichschau"]),
    ("typing error", "Gewebeanmeldung", &["gewerbe"]),
    ("typing error", "Glassfaser", &["glasfaserkarte"]),
    ("typing error", "recyling", &["waste"]),
    ("several words", "Haus besuche Eltern", &["babybesuch"]),
    ("english", "school", &["newcomers"]),
    ("english", "bins", &["waste"]),
    ("nonsense", "Zwirbelknorx", &[]),
];

/// Minimum recall (share of the expected hits found) for the test to pass.
const RECALL_MIN: f64 = 0.95;
const PRECISION_MIN: f64 = 0.90;

#[test]
fn search_meets_recall_and_precision_targets() {
    measure("first set", corpus::ROWS, JUDGMENTS);
}

#[test]
fn meets_quality_targets_on_unseen_queries() {
    measure("second set", corpus::HELD_OUT, HELD_OUT);
}

#[allow(clippy::print_stdout, clippy::cast_precision_loss)]
fn measure(name: &str, rows: &[corpus::Row], judged: &[Judgment]) {
    let library = Library::new(corpus::from_rows(rows));
    let mut expected_hits = 0;
    let mut hits = 0;
    let mut relevant_hits = 0;
    let mut mismatches = Vec::new();
    for (category, text, expected) in judged {
        let found = slugs(&library.search(text).hits);
        let relevant = found.iter().filter(|slug| expected.contains(slug)).count();
        if relevant < expected.len() || relevant < found.len() {
            let missing: Vec<_> = expected
                .iter()
                .filter(|slug| !found.contains(slug))
                .collect();
            let unexpected: Vec<_> = found
                .iter()
                .filter(|slug| !expected.contains(slug))
                .collect();
            mismatches.push(format!(
                "{category}: {text:?} misses {missing:?}, surplus {unexpected:?}"
            ));
        }
        expected_hits += expected.len();
        hits += found.len();
        relevant_hits += relevant;
    }
    let recall = relevant_hits as f64 / expected_hits as f64;
    let precision = relevant_hits as f64 / hits as f64;
    println!(
        "{name}: {} titles, {} queries: recall {recall:.3}, precision {precision:.3}",
        rows.len(),
        judged.len()
    );
    println!("{}", mismatches.join("\n"));
    assert!(
        recall >= RECALL_MIN && precision >= PRECISION_MIN,
        "recall {recall:.3}, precision {precision:.3}"
    );
}

#[test]
fn nonsense_queries_have_no_results() {
    let library = Library::new(corpus::documents());
    for (category, text, _) in JUDGMENTS
        .iter()
        .filter(|(category, ..)| *category == "nonsense")
    {
        assert_eq!(
            slugs(&library.search(text).hits),
            [""; 0],
            "{category} {text}"
        );
    }
}

#[test]
fn all_expected_results_exist_in_the_corpus() {
    for slug in JUDGMENTS
        .iter()
        .chain(HELD_OUT)
        .flat_map(|(_, _, expected)| *expected)
    {
        assert!(
            corpus::ROWS
                .iter()
                .chain(corpus::HELD_OUT)
                .any(|row| row.1 == *slug),
            "{slug}"
        );
    }
}
