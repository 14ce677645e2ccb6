//! Names of the fields that are shown in a place of their own.

macro_rules! field_names {
    ($($variant:ident => $name:literal,)*) => {
        /// A field of an entry. It finds that field where an entry has been converted, such as to JSON.
        #[derive(Clone, Copy, Debug, Eq, PartialEq)]
        pub enum FieldName {
            $($variant,)*
        }

        impl FieldName {
            pub const fn as_str(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)*
                }
            }
        }

        #[test]
        fn every_name_is_in_a_schema() {
            for name in [$($name),*] {
                let mut fields = super::all().flat_map(|schema| [&super::envelope(schema), schema.body].concat());
                assert!(fields.any(|field| field.name == name), "{name}");
            }
        }
    };
}

field_names! {
    About => "about",
    AllClear => "all_clear",
    Amount => "amount",
    Aside => "aside",
    Commit => "commit",
    Conditions => "conditions",
    Deadline => "deadline",
    Description => "description",
    Features => "features",
    Files => "files",
    Keywords => "keywords",
    Left => "left",
    Licence => "licence",
    MaintainedUntil => "maintained_until",
    Maintenance => "maintenance",
    Mirror => "mirror",
    Modified => "modified",
    Pages => "pages",
    Pictures => "pictures",
    Privacy => "privacy",
    Product => "product",
    Readme => "readme",
    Recommendation => "recommendation",
    ReleaseNotes => "release_notes",
    Released => "released",
    Releases => "releases",
    Repository => "repository",
    Requirements => "requirements",
    Searchable => "searchable",
    Since => "since",
    Stage => "stage",
    Successor => "successor",
    Summary => "summary",
    Title => "title",
    Url => "url",
    Uses => "uses",
    ValidUntil => "valid_until",
    Version => "version",
    Words => "words",
}
