//! The categories and scopes of publiccode.yml, versions 0.2 to 0.7.
//!
//! These lists are open: an asset may use other values, which are displayed verbatim.

use super::Term;

/// A software category or a scope (subject area) that publiccode.yml defines.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct FieldOfUse {
    pub term: Term,
    /// Additional German search terms, separated by spaces.
    pub synonyms: &'static str,
}

/// Looks up a category. Ignores case and surrounding whitespace.
pub fn category(value: &str) -> Option<&'static FieldOfUse> {
    find(CATEGORIES, value)
}

/// Looks up a scope. Ignores case and surrounding whitespace.
pub fn scope(value: &str) -> Option<&'static FieldOfUse> {
    find(SCOPES, value)
}

fn find(list: &'static [FieldOfUse], value: &str) -> Option<&'static FieldOfUse> {
    list.iter()
        .find(|known| known.term.value.eq_ignore_ascii_case(value.trim()))
}

const fn field(
    value: &'static str,
    de: &'static str,
    en: &'static str,
    synonyms: &'static str,
) -> FieldOfUse {
    FieldOfUse {
        term: Term { value, de, en },
        synonyms,
    }
}

#[rustfmt::skip]
const CATEGORIES: &[FieldOfUse] = &[
    field("accounting", "Buchhaltung", "accounting", "Rechnungswesen Buchführung Finanzen Kasse"),
    field("agile-project-management", "agiles Projektmanagement", "agile project management", "Scrum Kanban"),
    field("applicant-tracking", "Bewerbermanagement", "applicant tracking", "Bewerbung Stellenbesetzung Recruiting"),
    field("application-development", "Anwendungsentwicklung", "application development", "Softwareentwicklung programmieren"),
    field("appointment-scheduling", "Terminvergabe", "appointment scheduling", "Termin Terminbuchung Terminvereinbarung"),
    field("backup", "Datensicherung", "backup", "Backup Wiederherstellung"),
    field("billing-and-invoicing", "Abrechnung und Rechnungen", "billing and invoicing", "Gebühren Fakturierung"),
    field("blog", "Blog", "blog", "Nachrichten Beiträge"),
    field("budgeting", "Haushaltsplanung", "budgeting", "Haushalt Budget Kämmerei"),
    field("business-intelligence", "Berichtswesen", "business intelligence", "Business-Intelligence Kennzahlen Controlling Dashboard"),
    field("business-process-management", "Prozessmanagement", "business process management", "Geschäftsprozesse Abläufe BPMN"),
    field("cad", "CAD", "CAD", "Konstruktion Bauzeichnung"),
    field("call-center-management", "Callcenter", "call centre management", "Hotline Telefonzentrale"),
    field("cloud-management", "Cloud-Verwaltung", "cloud management", "Server Rechenzentrum"),
    field("collaboration", "Zusammenarbeit", "collaboration", "Teamarbeit gemeinsam"),
    field("communications", "Kommunikation", "communications", "Nachrichten Mitteilungen"),
    field("compliance-management", "Einhaltung von Vorschriften", "compliance management", "Compliance Prüfung Audit"),
    field("contact-management", "Kontaktverwaltung", "contact management", "Adressen Adressbuch"),
    field("content-management", "Redaktionssystem", "content management", "CMS Webseite Inhalte"),
    field("crm", "Kundenverwaltung", "customer relationship management", "CRM Kontakte"),
    field("customer-service-and-support", "Kundendienst", "customer service and support", "Bürgerservice Anfragen Support"),
    field("data-analytics", "Datenanalyse", "data analytics", "Auswertung Statistik"),
    field("data-collection", "Datenerfassung", "data collection", "Erhebung Daten sammeln"),
    field("data-visualization", "Datenvisualisierung", "data visualisation", "Diagramme Dashboard darstellen"),
    field("design", "Gestaltung", "design", "Design Layout"),
    field("design-system", "Designsystem", "design system", "Gestaltung Styleguide Oberfläche Komponenten"),
    field("digital-asset-management", "Medienverwaltung", "digital asset management", "Bilddatenbank Mediathek"),
    field("digital-citizenship", "digitale Bürgerdienste", "digital citizenship", "Bürgerservice Onlinedienst Beteiligung"),
    field("document-management", "Dokumentenmanagement", "document management", "Dokumente Akten Ablage"),
    field("donor-management", "Spenderverwaltung", "donor management", "Spenden"),
    field("e-commerce", "Onlinehandel", "e-commerce", "Shop Marktplatz"),
    field("e-signature", "elektronische Signatur", "e-signature", "Unterschrift signieren"),
    field("educational-content", "Lerninhalte", "educational content", "Unterricht Lernmaterial"),
    field("email-management", "E-Mail-Verwaltung", "email management", "Postfach"),
    field("email-marketing", "Newsletter", "email marketing", "Rundmail Verteiler"),
    field("employee-management", "Personalverwaltung", "employee management", "Beschäftigte Personal"),
    field("enterprise-project-management", "Projektportfolio", "enterprise project management", "Projektmanagement Projektsteuerung"),
    field("enterprise-social-networking", "internes soziales Netzwerk", "enterprise social networking", "Intranet"),
    field("erp", "Ressourcenplanung (ERP)", "enterprise resource planning", "Warenwirtschaft Finanzwesen"),
    field("event-management", "Veranstaltungsmanagement", "event management", "Veranstaltungen Ereignisse"),
    field("facility-management", "Gebäudemanagement", "facility management", "Liegenschaften Instandhaltung Wartung"),
    field("feedback-and-reviews-management", "Rückmeldungen und Bewertungen", "feedback and reviews", "Feedback Beschwerden Zufriedenheit"),
    field("financial-reporting", "Finanzberichte", "financial reporting", "Jahresabschluss Bilanz"),
    field("fleet-management", "Fuhrpark- und Geräteverwaltung", "fleet management", "Fahrzeuge Dienstwagen"),
    field("fundraising", "Spendensammlung", "fundraising", "Spenden Crowdfunding"),
    field("gamification", "spielerische Anreize", "gamification", "Spiel Belohnung"),
    field("geographic-information-systems", "Geoinformationssystem", "geographic information systems", "GIS Karte Geodaten"),
    field("grant-management", "Fördermittelverwaltung", "grant management", "Förderung Zuschüsse Zuwendungen"),
    field("graphic-design", "Grafikdesign", "graphic design", "Bildbearbeitung Layout"),
    field("help-desk", "Helpdesk", "help desk", "Ticketsystem Support Störungen"),
    field("hr", "Personalwesen", "human resources", "Personal Beschäftigte"),
    field("ide", "Entwicklungsumgebung", "development environment", "IDE programmieren"),
    field("identity-management", "Identitätsverwaltung", "identity management", "Anmeldung Login Benutzerkonto Berechtigungen"),
    field("instant-messaging", "Messenger", "instant messaging", "Chat Kurznachrichten"),
    field("integrated-library-system", "Bibliothekssystem", "library system", "Bücherei Ausleihe Katalog"),
    field("inventory-management", "Inventarverwaltung", "inventory management", "Inventur Bestand"),
    field("it-asset-management", "IT-Inventar", "IT asset management", "Hardware Lizenzverwaltung"),
    field("it-development", "Softwareentwicklung", "IT development", "programmieren"),
    field("it-management", "IT-Betrieb", "IT management", "Administration"),
    field("it-security", "IT-Sicherheit", "IT security", "Informationssicherheit Cybersicherheit Schwachstellen"),
    field("it-service-management", "IT-Servicemanagement", "IT service management", "ITSM ITIL"),
    field("knowledge-management", "Wissensmanagement", "knowledge management", "Wissen Wiki"),
    field("learning-management-system", "Lernplattform", "learning management system", "E-Learning Kurse Fortbildung"),
    field("marketing", "Marketing", "marketing", "Werbung Öffentlichkeitsarbeit"),
    field("mind-mapping", "Mindmaps", "mind mapping", "Ideensammlung Brainstorming"),
    field("mobile-marketing", "mobiles Marketing", "mobile marketing", "Werbung Push-Nachrichten"),
    field("mobile-payment", "mobiles Bezahlen", "mobile payment", "Zahlung Handy"),
    field("network-management", "Netzwerkverwaltung", "network management", "Netzwerk Monitoring"),
    field("office", "Bürosoftware", "office", "Büro Office"),
    field("online-booking", "Online-Buchung", "online booking", "Reservierung"),
    field("online-community", "Online-Gemeinschaft", "online community", "Forum Austausch"),
    field("payment-gateway", "Bezahldienst", "payment gateway", "Zahlung bezahlen E-Payment"),
    field("payroll", "Gehaltsabrechnung", "payroll", "Lohn Bezüge Entgelt"),
    field("predictive-analysis", "Prognosen", "predictive analysis", "Vorhersage"),
    field("procurement", "Beschaffung", "procurement", "Vergabe Ausschreibung Einkauf"),
    field("productivity-suite", "Büropaket", "productivity suite", "Office Textverarbeitung"),
    field("project-collaboration", "Zusammenarbeit in Projekten", "project collaboration", "Projektraum Teamarbeit"),
    field("project-management", "Projektmanagement", "project management", "Projektplanung Projektsteuerung"),
    field("property-management", "Liegenschaftsverwaltung", "property management", "Gebäude Grundstücke Vermietung"),
    field("real-estate-management", "Immobilienverwaltung", "real estate management", "Gebäude Wohnungen Liegenschaften"),
    field("regulations-and-directives", "Vorschriften und Richtlinien", "regulations and directives", "Gesetze Satzungen Recht"),
    field("remote-support", "Fernwartung", "remote support", "Fernzugriff"),
    field("resource-management", "Ressourcenverwaltung", "resource management", "Kapazitäten Einsatzplanung"),
    field("sales-management", "Vertrieb", "sales management", "Verkauf"),
    field("seo", "Suchmaschinenoptimierung", "search engine optimisation", "SEO"),
    field("service-desk", "Servicedesk", "service desk", "Helpdesk Ticketsystem Anfragen"),
    field("social-media-management", "soziale Medien", "social media management", "Social-Media Öffentlichkeitsarbeit"),
    field("survey", "Umfragen", "surveys", "Befragung Fragebogen"),
    field("talent-management", "Personalentwicklung", "talent management", "Kompetenzen Nachwuchskräfte"),
    field("task-management", "Aufgabenverwaltung", "task management", "Aufgaben To-do Wiedervorlage"),
    field("taxes-management", "Steuern und Abgaben", "tax management", "Gebühren Veranlagung"),
    field("test-management", "Testmanagement", "test management", "Softwaretest Testfälle"),
    field("time-management", "Zeitplanung", "time management", "Kalender Dienstplan"),
    field("time-tracking", "Zeiterfassung", "time tracking", "Arbeitszeit Anwesenheit"),
    field("translation", "Übersetzung", "translation", "übersetzen mehrsprachig"),
    field("video-conferencing", "Videokonferenz", "video conferencing", "Besprechung"),
    field("video-editing", "Videoschnitt", "video editing", "Videobearbeitung Film"),
    field("visitor-management", "Besucherverwaltung", "visitor management", "Empfang Einlass"),
    field("voip", "Internettelefonie", "internet telephony", "VoIP Telefon Telefonanlage"),
    field("warehouse-management", "Lagerverwaltung", "warehouse management", "Lager Material"),
    field("web-collaboration", "Zusammenarbeit im Netz", "web collaboration", "Teamarbeit gemeinsam"),
    field("web-conferencing", "Webkonferenz", "web conferencing", "Videokonferenz Webinar"),
    field("website-builder", "Webseiten-Baukasten", "website builder", "Homepage Internetauftritt"),
    field("whistleblowing", "Hinweisgebersystem", "whistleblowing", "Meldestelle Korruption anonym"),
    field("workflow-management", "Vorgangsbearbeitung", "workflow management", "Workflow Abläufe Vorgänge"),
    field("other", "Sonstiges", "other", ""),
];

#[rustfmt::skip]
const SCOPES: &[FieldOfUse] = &[
    field("agriculture", "Landwirtschaft", "agriculture", ""),
    field("culture", "Kultur", "culture", ""),
    field("defence", "Verteidigung", "defence", ""),
    field("education", "Bildung", "education", "Schule"),
    field("emergency-services", "Rettungswesen", "emergency services", "Notfall Feuerwehr Katastrophenschutz"),
    field("employment", "Arbeitsmarkt", "employment", "Beschäftigung"),
    field("energy", "Energie", "energy", ""),
    field("environment", "Umwelt", "environment", ""),
    field("finance-and-economic-development", "Finanzen und Wirtschaftsförderung", "finance and economic development", ""),
    field("foreign-affairs", "Auswärtiges", "foreign affairs", ""),
    field("government", "staatliche Verwaltung", "government", ""),
    field("healthcare", "Gesundheitswesen", "healthcare", ""),
    field("infrastructures", "Infrastruktur", "infrastructure", ""),
    field("justice", "Justiz", "justice", "Gericht"),
    field("local-authorities", "Kommunen", "local authorities", ""),
    field("manufacturing", "Industrie", "manufacturing", ""),
    field("research", "Forschung", "research", ""),
    field("science-and-technology", "Wissenschaft und Technik", "science and technology", ""),
    field("security", "Sicherheit", "security", ""),
    field("society", "Gesellschaft", "society", ""),
    field("sport", "Sport", "sport", ""),
    field("tourism", "Tourismus", "tourism", ""),
    field("transportation", "Verkehr", "transport", ""),
    field("welfare", "Soziales", "welfare", "Sozialleistungen"),
];
