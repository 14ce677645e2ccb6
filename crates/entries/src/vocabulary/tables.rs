//! The values of all vocabularies with their labels.

use super::{ASSET_TYPE, REPORT_TYPE, STAGE, STATE, Term, Vocabulary};

const fn term(value: &'static str, de: &'static str, en: &'static str) -> Term {
    Term { value, de, en }
}

/// The headings of the list of tasks.
pub const TOPIC: Vocabulary = Vocabulary {
    name: "topic",
    terms: &[
        term("education-work", "Bildung und Arbeit", "education and work"),
        term(
            "community",
            "Gemeinschaft und Ehrenamt",
            "community and volunteering",
        ),
        term("health-care", "Gesundheit und Pflege", "health and care"),
        term(
            "mobility",
            "Mobilität und Verkehr",
            "mobility and transport",
        ),
        term(
            "administration",
            "Verwaltung und Bürgerservice",
            "administration",
        ),
        term(
            "local-economy",
            "Nahversorgung und Wirtschaft",
            "local supply and economy",
        ),
        term(
            "family-youth",
            "Kinder, Jugend und Familie",
            "family and youth",
        ),
        term(
            "culture-tourism",
            "Kultur, Freizeit und Tourismus",
            "culture and tourism",
        ),
        term("environment", "Umwelt, Wasser und Abfall", "environment"),
        term(
            "safety",
            "Sicherheit und Bevölkerungsschutz",
            "civil protection",
        ),
        term("data-geo", "Daten und Geoinformation", "data and geodata"),
        term("inclusion", "Teilhabe und Beteiligung", "participation"),
        term("social", "Soziales und Integration", "social affairs"),
        term(
            "housing-planning",
            "Bauen, Wohnen und Planung",
            "housing and planning",
        ),
        term("energy-climate", "Energie und Klima", "energy and climate"),
        term(
            "agriculture",
            "Land- und Forstwirtschaft",
            "agriculture and forestry",
        ),
        term(
            "infrastructure",
            "Digitale Infrastruktur",
            "digital infrastructure",
        ),
        term(
            "cross-cutting",
            "Querschnitt und Strategie",
            "cross-cutting",
        ),
    ],
};

/// The headings that divide the topic `administration`, and the heading of the catch-all tasks.
pub const SECTION: Vocabulary = Vocabulary {
    name: "section",
    terms: &[
        term(
            "citizens",
            "Verwaltung: Bürgerservice",
            "administration: citizen services",
        ),
        term(
            "council",
            "Verwaltung: Gremien und Recht",
            "administration: council and law",
        ),
        term(
            "records",
            "Verwaltung: Akten und Post",
            "administration: records and mail",
        ),
        term(
            "finance",
            "Verwaltung: Finanzen und Einkauf",
            "administration: finance and purchasing",
        ),
        term(
            "staff",
            "Verwaltung: Personal und Organisation",
            "administration: staff and organisation",
        ),
        term(
            "general",
            "Allgemeine IT und Sonstiges",
            "general IT and other",
        ),
    ],
};

/// Administrative levels of publishers.
pub const LEVEL: Vocabulary = Vocabulary {
    name: "level",
    terms: &[
        term("county", "Landkreis, Kreis", "county"),
        term("city", "kreisfreie Stadt", "independent city"),
        term("partner", "Partner", "partner"),
    ],
};

/// The value of [`REGION`] for the seven model regions.
pub const MODEL_REGION: &str = "model-region";

/// A county's part in the programme Smarte.Land.Regionen.
pub const REGION: Vocabulary = Vocabulary {
    name: "region",
    terms: &[term(MODEL_REGION, "Modellregionen", "model regions")],
};

/// Purposes of an entry's files.
pub const FILE_ROLE: Vocabulary = Vocabulary {
    name: "file-role",
    terms: &[
        term("main", "Hauptdatei", "main file"),
        term("source", "Quelltext", "source"),
        term(PACKAGE_ROLE, "fertiges Paket", "ready package"),
        term("documentation", "Dokumentation", "documentation"),
        term("screenshot", "Bildschirmfoto", "screenshot"),
        term("logo", "Logo", "logo"),
        term("sbom", "Software-Stückliste", "SBOM"),
        term("licence", "Lizenztext", "licence text"),
        term("report", "Bericht", "report"),
        term(
            "impact-assessment",
            "Datenschutz-Folgenabschätzung",
            "data protection impact assessment",
        ),
        term("tender", "Vergabeunterlagen", "tender documents"),
        term("contract", "Vertrag", "contract"),
        term(
            "accessibility-report",
            "Prüfbericht zur Barrierefreiheit",
            "accessibility report",
        ),
    ],
};

/// The role of a file that was built from the source beside it.
pub const PACKAGE_ROLE: &str = "package";

/// The roles of the files that are a release itself, and no mere attachment.
pub const MAIN_ROLES: &[&str] = &["main", "source"];

/// The file roles of procurement documents, such as tenders.
pub const PAPER_ROLES: &[&str] = &[
    "impact-assessment",
    "tender",
    "contract",
    "accessibility-report",
];

/// Link relations.
pub const REL: Vocabulary = Vocabulary {
    name: "rel",
    terms: &[
        term("homepage", "Webseite", "homepage"),
        term("repository", "Quelltext", "repository"),
        term("documentation", "Dokumentation", "documentation"),
        term("api", "Schnittstelle", "API"),
        term("demo", "Testzugang", "demo"),
        term("roadmap", "Planung", "roadmap"),
        term("video", "Video", "video"),
        term("legal", "Rechtsgrundlage", "legal basis"),
        term(
            "accessibility",
            "Erklärung zur Barrierefreiheit",
            "accessibility statement",
        ),
        term("other", "Sonstiges", "other"),
    ],
};

/// Hosting options for a solution.
pub const OPERATING_MODEL: Vocabulary = Vocabulary {
    name: "operating-model",
    terms: &[
        term("self-hosted", "Eigenbetrieb", "self-hosted"),
        term(
            "it-provider",
            "kommunaler IT-Dienstleister",
            "municipal IT provider",
        ),
        term(
            "joint",
            "Mitnutzung beim anbietenden Kreis",
            "hosted by the author",
        ),
        term("saas", "Betrieb durch Unternehmen", "SaaS"),
        term("efa", "EfA-Anschluss", "EfA"),
        term("none", "kein Betrieb nötig", "nothing to run"),
    ],
};

/// Categories of personal data processed.
pub const PRIVACY: Vocabulary = Vocabulary {
    name: "privacy",
    terms: &[
        term("none", "keine personenbezogenen Daten", "no personal data"),
        term("personal", "personenbezogen", "personal data"),
        term(
            "special",
            "besondere Kategorien (Art. 9 DSGVO)",
            "special categories",
        ),
        term("unknown", "ungeklärt", "unknown"),
    ],
};

/// Accessibility levels according to BITV 2.0 and EN 301 549.
pub const ACCESSIBILITY: Vocabulary = Vocabulary {
    name: "accessibility",
    terms: &[
        term("full", "vollständig", "full"),
        term("partial", "teilweise", "partial"),
        term("none", "nicht", "none"),
        term("unknown", "nicht geprüft", "not tested"),
    ],
};

/// Target groups.
pub const AUDIENCE: Vocabulary = Vocabulary {
    name: "audience",
    terms: &[
        term("citizens", "Bürgerinnen und Bürger", "citizens"),
        term("families", "Familien", "families"),
        term("young", "Jugendliche", "young people"),
        term("older", "ältere Menschen", "older people"),
        term(
            "disabled",
            "Menschen mit Behinderung",
            "people with disabilities",
        ),
        term("newcomers", "Zugezogene", "newcomers"),
        term("volunteers", "Ehrenamtliche", "volunteers"),
        term("associations", "Vereine", "associations"),
        term("businesses", "Unternehmen", "businesses"),
        term("municipalities", "Gemeinden", "municipalities"),
        term("staff", "Kreisverwaltung", "county staff"),
        term("politics", "Kreistag", "councillors"),
    ],
};

/// Recommendations of a report.
pub const RECOMMENDATION: Vocabulary = Vocabulary {
    name: "recommendation",
    terms: &[
        term("rollout", "einführen", "roll out"),
        term("adapt", "anpassen", "adapt"),
        term("stop", "beenden", "stop"),
    ],
};

pub const SUPPORT_FORM: Vocabulary = Vocabulary {
    name: "support-form",
    terms: &[
        term("mentoring", "Begleitung", "mentoring"),
        term("shadowing", "Hospitation", "job shadowing"),
        term("advice", "Beratung", "advice"),
        term("review", "Durchsicht", "review"),
        term("operation", "gemeinsamer Betrieb", "joint operation"),
        term("training", "Schulung", "training"),
    ],
};

/// The reasons that a withdrawal can have.
pub const WITHDRAW_REASON: Vocabulary = Vocabulary {
    name: "withdraw-reason",
    terms: &[
        term("mistake", "Irrtum", "mistake"),
        term("replaced", "ersetzt", "replaced"),
        term("legal", "rechtlich", "legal"),
        term("personal-data", "Personenbezug", "personal data"),
    ],
};

/// Maintenance arrangements for an asset.
pub const MAINTENANCE: Vocabulary = Vocabulary {
    name: "maintenance",
    terms: &[
        term("internal", "intern", "internal"),
        term("contract", "vertraglich", "by contract"),
        term("community", "Gemeinschaft", "community"),
        term("none", "keine", "none"),
    ],
};

pub const ALL: &[&Vocabulary] = &[
    &TOPIC,
    &REPORT_TYPE,
    &LEVEL,
    &ASSET_TYPE,
    &FILE_ROLE,
    &REL,
    &OPERATING_MODEL,
    &PRIVACY,
    &ACCESSIBILITY,
    &AUDIENCE,
    &RECOMMENDATION,
    &STAGE,
    &SUPPORT_FORM,
    &WITHDRAW_REASON,
    &STATE,
    &MAINTENANCE,
];
