//! The vocabularies whose values the program distinguishes.

use std::fmt;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::{Term, Vocabulary};

/// Defines an enum and its [`Vocabulary`] from one list of values and labels.
macro_rules! term_enum {
    (
        $(#[$doc:meta])* $name:ident, $vocabulary:ident = $title:literal {
            $($variant:ident = $value:literal, $de:literal, $en:literal;)*
        }
    ) => {
        $(#[$doc])*
        #[derive(
            Clone, Copy, Debug, Deserialize, Eq, Hash, JsonSchema, Ord, PartialEq, PartialOrd, Serialize,
        )]
        pub enum $name {
            $(#[serde(rename = $value)] $variant,)*
        }

        pub const $vocabulary: Vocabulary = Vocabulary {
            name: $title,
            terms: &[$(Term { value: $value, de: $de, en: $en },)*],
        };

        impl $name {
            pub fn from_value(value: &str) -> Option<Self> {
                match value {
                    $($value => Some(Self::$variant),)*
                    _ => None,
                }
            }

            pub const fn value(self) -> &'static str {
                $vocabulary.terms[self as usize].value
            }

            /// Returns the German label if `language` is `de`, and the English one otherwise.
            pub fn label(self, language: &str) -> &'static str {
                $vocabulary.terms[self as usize].label(language)
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
                formatter.write_str(self.value())
            }
        }
    };
}

term_enum! {
    /// How far a county has got with a solution.
    Stage, STAGE = "stage" {
        Interest = "interest", "Interesse", "interest";
        Introduction = "introduction", "Einführung", "introduction";
        Operation = "operation", "Betrieb", "operation";
        Ended = "ended", "beendet", "ended";
    }
}

impl Stage {
    /// Whether the county has the solution, and so knows its provider and its price.
    pub const fn is_acquired(self) -> bool {
        matches!(self, Self::Introduction | Self::Operation)
    }
}

term_enum! {
    /// The state of an asset, a service or a request.
    State, STATE = "state" {
        Planned = "planned", "in Vorbereitung", "in preparation";
        Operation = "operation", "Betrieb", "operation";
        Discontinued = "discontinued", "eingestellt", "discontinued";
        Open = "open", "offen", "open";
        Closed = "closed", "erledigt", "closed";
    }
}

/// The states of an asset or a service.
pub const SOLUTION_STATE: Vocabulary = Vocabulary {
    terms: STATE.terms.split_at(State::Open as usize).0,
    ..STATE
};
pub const REQUEST_STATE: Vocabulary = Vocabulary {
    terms: STATE.terms.split_at(State::Open as usize).1,
    ..STATE
};

term_enum! {
    AssetType, ASSET_TYPE = "asset-type" {
        Software = "software", "Software", "software";
        Template = "template", "Vorlage", "template";
        Guide = "guide", "Leitfaden", "guide";
        Strategy = "strategy", "Strategie", "strategy";
        Dataset = "dataset", "Datensatz", "dataset";
        ProcessModel = "process-model", "Prozessmodell", "process model";
        Contract = "contract", "Vertragsmuster", "model contract";
        Configuration = "configuration", "Konfiguration", "configuration";
        TrainingMaterial = "training-material", "Lernmaterial", "training material";
        Statute = "statute", "Satzung oder Regelung", "statute or rule";
        Tender = "tender", "Vergabeunterlage", "tender document";
        DataProtection = "data-protection", "Datenschutzunterlage", "data protection document";
        FundingApplication = "funding-application", "Förderantrag", "funding application";
        Document = "document", "Dokument", "document";
        Service = "service", "Dienst zur Mitnutzung", "shared service";
        Project = "project", "Praxisbeispiel", "example project";
    }
}

impl AssetType {
    /// Whether it is read and adapted, so that a county neither introduces nor operates it.
    pub const fn is_document(self) -> bool {
        !matches!(
            self,
            Self::Software | Self::Dataset | Self::Configuration | Self::Service
        )
    }
}

term_enum! {
    ReportType, REPORT_TYPE = "report-type" {
        Trial = "trial", "Erprobung", "trial";
        Evaluation = "evaluation", "Evaluation", "evaluation";
        Participation = "participation", "Beteiligung", "participation";
        Feedback = "feedback", "Rückmeldung", "feedback";
    }
}

term_enum! {
    /// What another county can do with a solution. It is derived, and never signed.
    Availability, AVAILABILITY = "availability" {
        Reusable = "reusable", "zum Nachnutzen", "can be reused";
        Joinable = "joinable", "zum Mitnutzen", "can be joined";
        Product = "product", "Produkt eines Anbieters", "a vendor's product";
        Local = "local", "Dienst nur für den eigenen Kreis", "service for one county only";
    }
}

impl Availability {
    /// Whether a county can reuse or join the solution.
    pub const fn is_shared(self) -> bool {
        matches!(self, Self::Reusable | Self::Joinable)
    }
}
