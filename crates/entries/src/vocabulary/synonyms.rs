//! Alternative wordings that are accepted for vocabulary values.

/// Accepted synonyms for vocabulary values, each as `(vocabulary name, value, synonyms)`.
#[rustfmt::skip]
pub(super) const SYNONYMS: &[(&str, &str, &[&str])] = &[
    ("accessibility", "full", &["barrierefrei", "fully accessible"]),
    ("accessibility", "none", &["nicht barrierefrei", "not accessible"]),
    ("accessibility", "partial", &["partly accessible", "teilweise barrierefrei"]),
    ("maintenance", "community", &["by its community", "durch die Gemeinschaft der Nutzer"]),
    ("maintenance", "contract", &["by a contractor", "durch einen Dienstleister"]),
    ("maintenance", "internal", &["by its developers", "durch die Entwickler", "by the county", "durch den Kreis"]),
    ("maintenance", "none", &["not maintained", "wird nicht gewartet"]),
    ("operating-model", "efa", &["als EfA-Dienst", "as an EfA service"]),
    ("operating-model", "it-provider", &["at a municipal IT provider", "beim kommunalen IT-Dienstleister", "IT-Dienstleister", "kommunales Rechenzentrum", "Zweckverband"]),
    ("operating-model", "joint", &["at the publishing county", "beim anbietenden Kreis"]),
    ("operating-model", "saas", &["at a company", "bei einem Unternehmen", "Cloud", "beim Hersteller", "Software as a Service"]),
    ("operating-model", "self-hosted", &["im eigenen Haus", "in-house", "inhouse", "on-premise", "on-premises", "on-prem", "eigenes Rechenzentrum"]),
    ("privacy", "none", &["processes no personal data", "verarbeitet keine personenbezogenen Daten"]),
    ("privacy", "personal", &["processes personal data", "verarbeitet personenbezogene Daten"]),
    ("privacy", "special", &["processes special categories of data (Art. 9 GDPR)", "verarbeitet besonders geschützte Daten (Art. 9 DSGVO)"]),
    ("recommendation", "adapt", &["Anpassung empfohlen", "changes recommended"]),
    ("recommendation", "rollout", &["Einführung empfohlen", "rollout recommended"]),
    ("recommendation", "stop", &["Einstellung empfohlen", "stopping recommended"]),
    ("stage", "operation", &["in Betrieb", "in operation"]),
    ("stage", "introduction", &["in Einführung", "being introduced"]),
    ("state", "planned", &["geplant", "in Entwicklung", "in development"]),
    ("state", "operation", &["in Betrieb", "in operation"]),
];
