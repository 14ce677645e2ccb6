//! Tests for `init`.
#![allow(clippy::unwrap_used)]

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};

use kreisnetz_api::failure::ErrorCode;
use kreisnetz_api::i18n::Language;
use tempfile::TempDir;

use super::*;
use crate::recovery_sheet::RecoverySheet;

fn request(folder: &Path) -> InitRequest {
    InitRequest {
        home: folder.join("home"),
        county: "Uelzen".to_owned(),
        partner: None,
        root_keys: RootKeys::default(),
        contact: "digital@uelzen.example".to_owned(),
        sheet: Some(folder.join("sheet.txt")),
        language: Language::English,
        network: None,
        found: Some(crate::founding::Founder::default()),
        proxy: "none".to_owned(),
        dry_run: false,
    }
}

pub(crate) fn test_home(folder: &Path, county: &str, network: Option<&Path>) -> Home {
    let mut request = request(folder);
    county.clone_into(&mut request.county);
    request.network = network.map(Path::to_owned);
    if network.is_some() {
        request.found = None;
    }
    init(&request, clock(), &mut NonInteractive).unwrap();
    Home::new(request.home)
}

fn clock() -> Clock {
    Clock::fixed("2026-11-23T13:00:00Z").unwrap()
}

fn init_seeded(request: &InitRequest) -> Result<InitOutcome, Failure> {
    init_with(
        request,
        clock(),
        |label| Ok(Entropy::from_seed(b"42", label)),
        &mut NonInteractive,
    )
}

/// Recursively lists all files with their contents.
fn files(folder: &Path) -> Vec<(PathBuf, Vec<u8>)> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            found.extend(files(&path))
        } else {
            found.push((path.clone(), fs::read(&path).unwrap()))
        }
    }
    found.sort();
    found
}

#[test]
fn creates_files_with_correct_modes() {
    let folder = TempDir::new().unwrap();
    let outcome = init_seeded(&request(folder.path())).unwrap();
    assert_eq!(
        (
            outcome.data.publisher.slug.as_str(),
            outcome.data.publisher.ags.as_deref()
        ),
        ("uelzen", Some("03360"))
    );
    assert!(outcome.data.peer_id.starts_with("12D3KooW"));
    let home = Home::new(folder.path().join("home"));
    let secrets = [
        home.signing_key(),
        home.transport_key(),
        folder.path().join("sheet.txt"),
        home.store(),
    ];
    for path in &secrets {
        let mode = fs::metadata(path).unwrap().permissions().mode() & 0o777;
        assert_eq!(mode, 0o600, "{}", path.display());
    }
    for listed in &outcome.data.files {
        assert!(home.resolve(&listed.path).is_file(), "{}", listed.path);
    }
    assert_eq!(
        store::own_identity(&home).unwrap().publisher().to_string(),
        outcome.data.publisher.id
    );
}

#[test]
fn repeated_init_changes_nothing() {
    let folder = TempDir::new().unwrap();
    let first = init_seeded(&request(folder.path())).unwrap();
    let before = files(folder.path());
    let second = init_seeded(&InitRequest {
        county: "03360".to_owned(),
        ..request(folder.path())
    })
    .unwrap();
    assert!(second.unchanged && second.data.files.is_empty());
    assert_eq!(
        (second.data.publisher.id, second.data.peer_id),
        (first.data.publisher.id, first.data.peer_id)
    );
    assert!(files(folder.path()) == before, "files must be unchanged");
}

#[test]
fn rejects_conflicting_second_init() {
    let folder = TempDir::new().unwrap();
    let first = request(folder.path());
    init_seeded(&first).unwrap();
    let other_contact = InitRequest {
        contact: "it@uelzen.example".to_owned(),
        ..first.clone()
    };
    for other in [
        InitRequest {
            county: "coesfeld".to_owned(),
            ..first.clone()
        },
        other_contact,
    ] {
        let failure = init_seeded(&other).unwrap_err();
        assert_eq!(
            (failure.code(), failure.exit_code()),
            (ErrorCode::AlreadyInitialised, 5)
        );
    }
    let other = kreisnetz_identity::NetworkId::derive("other", &[1; 16]);
    let given = folder.path().join("given.cbor");
    fs::write(
        &given,
        kreisnetz_catalog::Chain::unfounded(other, "other").encode(),
    )
    .unwrap();
    let first = InitRequest {
        network: Some(given),
        ..first
    };
    assert_eq!(
        init_seeded(&first).unwrap_err().code(),
        ErrorCode::NetworkMismatch
    );
}

#[test]
fn rejects_invalid_input_before_writing() {
    let folder = TempDir::new().unwrap();
    let good = request(folder.path());
    let cases = [
        (
            InitRequest {
                county: "Uelzenn".to_owned(),
                ..good.clone()
            },
            ErrorCode::NotFound,
        ),
        (
            InitRequest {
                county: "München".to_owned(),
                ..good.clone()
            },
            ErrorCode::Ambiguous,
        ),
        (
            InitRequest {
                county: "03360025".to_owned(),
                ..good.clone()
            },
            ErrorCode::NotFound,
        ),
        (
            InitRequest {
                partner: Some("Lüchow Dannenberg".to_owned()),
                ..good.clone()
            },
            ErrorCode::Usage,
        ),
        (
            InitRequest {
                partner: Some("Zweck\u{202e}verband".to_owned()),
                ..good.clone()
            },
            ErrorCode::Usage,
        ),
        (
            InitRequest {
                partner: Some("Zwe\u{441}kverband".to_owned()),
                ..good.clone()
            },
            ErrorCode::Usage,
        ),
        (
            InitRequest {
                county: String::new(),
                ..good.clone()
            },
            ErrorCode::MissingInput,
        ),
        (
            InitRequest {
                contact: "digital".to_owned(),
                ..good.clone()
            },
            ErrorCode::Usage,
        ),
        (
            InitRequest {
                proxy: "socks5://proxy.example:3128".to_owned(),
                ..good.clone()
            },
            ErrorCode::Usage,
        ),
        (
            InitRequest {
                network: Some(folder.path().join("none.toml")),
                ..good.clone()
            },
            ErrorCode::NotFound,
        ),
    ];
    for (invalid, slug) in cases {
        assert_eq!(
            init_seeded(&invalid).unwrap_err().code(),
            slug,
            "{invalid:?}"
        );
    }
    let given = folder.path().join("given.cbor");
    fs::write(&given, "name = 1").unwrap();
    let damaged = InitRequest {
        network: Some(given),
        ..good.clone()
    };
    assert_eq!(
        init_seeded(&damaged).unwrap_err().code(),
        ErrorCode::ImportInvalid
    );
    assert!(!good.home.exists() && !good.sheet.unwrap().exists());
}

#[test]
fn root_secrets_are_not_stored_in_data_directory() {
    let folder = TempDir::new().unwrap();
    let request = InitRequest {
        root_keys: "2/3".parse().unwrap(),
        ..request(folder.path())
    };
    init_seeded(&request).unwrap();
    let home = Home::new(&request.home);
    let identity = Arc::new(store::own_identity(&home).unwrap());
    assert_eq!((identity.root_keys().len(), identity.threshold()), (3, 2));
    assert_eq!(
        home.read_signer(Arc::clone(&identity)).unwrap().epoch(),
        FIRST_EPOCH
    );
    let stored = files(home.root());
    let mut roots = Vec::new();
    for name in ["sheet-1.txt", "sheet-2.txt", "sheet-3.txt"] {
        let text = fs::read_to_string(folder.path().join(name)).unwrap();
        let key = RecoverySheet::parse(name, &text).unwrap().key;
        let root = key.root_key();
        let secrets = [
            key.to_text().as_bytes().to_vec(),
            root.seed().to_vec(),
            hex::encode(root.seed()).into(),
        ];
        for (path, bytes) in &stored {
            let leaks = secrets
                .iter()
                .any(|secret| memchr::memmem::find(bytes, secret).is_some());
            assert!(!leaks, "{}", path.display());
        }
        roots.push(root.public());
    }
    roots.sort_unstable();
    assert_eq!(roots, identity.root_keys());
}

#[test]
fn root_key_threshold_must_be_a_majority() {
    for valid in ["1/1", "2/2", "2/3", "3/5"] {
        assert!(valid.parse::<RootKeys>().is_ok(), "{valid}");
    }
    for invalid in ["", "3", "0/0", "1/0", "1/2", "4/3", "4/6", "2/3/4"] {
        assert!(invalid.parse::<RootKeys>().is_err(), "{invalid}");
    }
}

#[test]
fn rejects_recovery_key_file_inside_data_directory() {
    let folder = TempDir::new().unwrap();
    let good = request(folder.path());
    fs::create_dir(&good.home).unwrap();
    std::os::unix::fs::symlink(&good.home, folder.path().join("link")).unwrap();
    for (sheet, code) in [
        (Some(good.home.join("sheet.txt")), ErrorCode::Usage),
        (Some(folder.path().join("link/sheet.txt")), ErrorCode::Usage),
        (None, ErrorCode::MissingInput),
    ] {
        let failure = init_seeded(&InitRequest {
            sheet,
            ..good.clone()
        })
        .unwrap_err();
        assert_eq!(failure.code(), code);
        assert!(!Home::new(&good.home).is_initialised());
    }
    init_seeded(&good).unwrap();
}

#[test]
fn partner_can_choose_its_name() {
    let folder = TempDir::new().unwrap();
    let partner = InitRequest {
        partner: Some("Netzwerk ländliche Räume e. V.".to_owned()),
        ..request(folder.path())
    };
    let data = init_seeded(&partner).unwrap().data;
    assert_eq!(
        (data.publisher.ags, data.publisher.name.as_untrusted()),
        (None, "Partner „Netzwerk ländliche Räume e. V.“")
    );
    assert_eq!(
        store::own_identity(&Home::new(&partner.home))
            .unwrap()
            .class(),
        kreisnetz_identity::Class::Partner
    );

    assert!(init_seeded(&partner).unwrap().unchanged);
    let other = InitRequest {
        partner: Some("Heideinstitut".to_owned()),
        ..partner
    };
    assert_eq!(
        init_seeded(&other).unwrap_err().code(),
        ErrorCode::AlreadyInitialised
    );
}

#[test]
fn dry_run_writes_nothing() {
    let folder = TempDir::new().unwrap();
    let plan = init_seeded(&InitRequest {
        dry_run: true,
        ..request(folder.path())
    })
    .unwrap();
    assert_eq!(plan.data.files.len(), 6);
    assert!(!folder.path().join("home").exists() && !folder.path().join("sheet.txt").exists());
}

#[test]
fn interrupted_init_can_be_retried() {
    let folder = TempDir::new().unwrap();
    let request = request(folder.path());
    init_seeded(&request).unwrap();
    let home = Home::new(&request.home);
    // Simulate a crash just before the journal is removed.
    let mut list = Vec::new();
    for (path, _) in files(folder.path())
        .iter()
        .filter(|(path, _)| !path.ends_with("given.toml") && !path.ends_with("lock"))
    {
        list.extend_from_slice(path.as_os_str().as_encoded_bytes());
        list.push(0);
    }
    fs::write(home.init_journal(), &list).unwrap();
    assert!(!home.is_initialised());
    let again = init_seeded(&request).unwrap();
    assert!(!again.unchanged && home.is_initialised() && !home.init_journal().exists());
    assert!(
        home.charter().exists(),
        "the leftover charter must be recreated"
    );
}

#[test]
fn init_defaults_to_the_production_network() {
    let folder = TempDir::new().unwrap();
    let data = init_seeded(&request(folder.path())).unwrap().data;
    let real = kreisnetz_identity::NetworkId::production().to_string();
    assert_eq!((data.network.id, data.network.trustees), (real, 1));
}

#[test]
fn founder_cannot_change_its_address_by_repeating_init() {
    let folder = TempDir::new().unwrap();
    let mut request = request(folder.path());
    let mut init_at = |port: u16| {
        request.found.as_mut().unwrap().addresses = vec![format!("/ip4/84.10.0.1/tcp/{port}")];
        init_seeded(&request)
            .map(|outcome| outcome.unchanged)
            .map_err(|failure| failure.code())
    };
    assert_eq!([init_at(4480), init_at(4480)], [Ok(false), Ok(true)]);
    assert_eq!(init_at(448), Err(ErrorCode::AlreadyInitialised));
}

#[test]
fn init_fails_if_no_network_is_given() {
    let folder = TempDir::new().unwrap();
    let mut request = request(folder.path());
    request.found = None;
    let failure = init_seeded(&request).unwrap_err();
    assert_eq!(failure.code(), ErrorCode::MissingInput);
    assert!(files(folder.path()).is_empty());
}

const READER_CONFIG: &str = "# Ours.\n[network]\nprivate_ranges = [\"10.0.0.0/8\"]\n";

fn reader(folder: &Path) -> (Home, InitRequest) {
    let mut request = request(folder);
    request.found = None;
    let home = Home::new(&request.home);
    let charter =
        kreisnetz_catalog::Chain::unfounded(kreisnetz_identity::NetworkId::production(), "x");
    kreisnetz_home::reader::create(&home, &charter).unwrap();
    fs::write(home.config(), READER_CONFIG).unwrap();
    (home, request)
}

#[test]
fn failed_initialisation_is_rolled_back() {
    let folder = TempDir::new().unwrap();
    let (home, request) = reader(folder.path());
    // Fails after the keys are written.
    fs::write(home.config(), "[").unwrap();
    assert_eq!(
        init_seeded(&request).unwrap_err().code(),
        ErrorCode::ConfigInvalid
    );
    assert!(home.is_reader() && store::open_reader(&home).is_ok());
    assert!(!home.signing_key().exists() && !folder.path().join("sheet.txt").exists());
}

#[test]
fn can_retry_interrupted_init_on_read_only_node() {
    let folder = TempDir::new().unwrap();
    let (home, request) = reader(folder.path());
    let marker = fs::read(home.reader_marker()).unwrap();
    let first = init(&request, clock(), &mut NonInteractive).unwrap().data;
    let written = first.files.iter().map(|file| file.path.as_str());
    let list: String = written
        .chain(["../sheet.txt"])
        .map(|path| format!("{}\0", home.resolve(path).display()))
        .collect();
    fs::write(home.run_dir().join("init.reader"), &list).unwrap();
    // After the commit, a leftover journal has no effect.
    assert!(init_seeded(&request).unwrap().unchanged);

    fs::write(home.reader_marker(), marker).unwrap();
    assert!(home.is_reader() && home.is_initialised());
    let second = init_seeded(&request).unwrap().data;
    assert!(!home.is_reader());
    let own = store::own_identity(&home).unwrap().publisher();
    assert_eq!(own.to_string(), second.publisher.id);
    let abandoned = first.publisher.id.parse().unwrap();
    assert!(
        store::open_reader(&home)
            .unwrap()
            .identity(&abandoned)
            .unwrap()
            .is_none()
    );
    let config = fs::read_to_string(home.config()).unwrap();
    assert!(
        config.starts_with(READER_CONFIG) && config.contains("county = \"03360\""),
        "{config}"
    );
}

#[test]
fn never_overwrites_an_existing_recovery_file() {
    let folder = TempDir::new().unwrap();
    let request = request(folder.path());
    let theirs = folder.path().join("sheet.txt");
    fs::write(&theirs, "precious").unwrap();
    assert_eq!(init_seeded(&request).unwrap_err().code(), ErrorCode::Exists);
    let sheet = Some(folder.path().join("other.txt"));
    init_seeded(&InitRequest { sheet, ..request }).unwrap();
    assert_eq!(fs::read_to_string(&theirs).unwrap(), "precious");
}

#[test]
fn accepts_any_well_formed_contact() {
    for contact in [
        "freiwilligen.agentur@uelzen.example",
        "meier@uelzen.example",
    ] {
        super::plan::check_contact(contact).unwrap();
    }
}
