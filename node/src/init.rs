//! `init`: makes an identity with its keys and an empty catalog.
//!
//! Everything is prepared in memory first. The signing key is the last file that is written. Until
//! it exists the home has no identity, and an interrupted `init` can be run again. No head is
//! signed; the first publication does that.

mod draft;
mod holder;
mod journal;
mod keys;
mod plan;
mod predecessors;
mod request;
mod settings;
#[cfg(test)]
mod tests;

pub(crate) use draft::node as node_draft;
pub(crate) use holder::Holder;
pub use request::InitRequest;
pub(crate) use settings::of as settings_text;

use std::path::PathBuf;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{InitData, InitFile, InitNetwork, Publisher};
use kreisnetz_identity::{IdentityLog, PublisherId};
use kreisnetz_store::{Guard, Incarnation, Store};
use rand_core::Rng;

use crate::home::{
    FOLDER_MODE, Home, HomeLock, PLAIN_MODE, SECRET_MODE, create_folder, identity_file, peer_id,
    read_key, require_absent, store, write_new,
};
use crate::keys::{Officer, Passphrases, RootKeysTo, SetKind, passphrase_file};
use crate::storage::boot_record;
use crate::system::clock::Clock;
use crate::system::entropy::Entropy;
use journal::Journal;
use keys::NewKeys;
use plan::Plan;

/// The result of `init`.
#[derive(Debug)]
pub struct Initialised {
    /// The answer; it holds no secret.
    pub data: InitData,
    /// The files of root and next keys.
    pub keys: Vec<PathBuf>,
    /// Whether an identity was there already and nothing was changed.
    pub unchanged: bool,
}

/// Makes an identity in a home, or finds that the same one is there. Each officer sees the
/// passphrase of the own keys once.
///
/// # Errors
///
/// `not_found` or `ambiguous` for the county, `usage` for anything else that cannot be used,
/// `network_mismatch` for a network file that does not belong to what is there,
/// `already_initialised` where another identity is there, `exists` for a file in the way,
/// `home_in_use`, `permission_denied` and `disk_full` as everywhere; `missing_input` where nobody
/// would see the passphrases.
pub fn init(
    request: &InitRequest,
    clock: Clock,
    officer: &mut dyn Officer,
) -> Result<Initialised, Failure> {
    init_with(request, clock, Entropy::of_environment, officer)
}

/// As [`init`], with keys from a source that is chosen for the county's AGS.
///
/// # Errors
///
/// As [`init`].
pub fn init_with(
    request: &InitRequest,
    clock: Clock,
    source: impl FnOnce(&str) -> Result<Entropy, Failure>,
    officer: &mut dyn Officer,
) -> Result<Initialised, Failure> {
    let home = Home::new(&request.home);
    if !request.dry_run && home.unfinished().exists() && !home.is_initialised() {
        // What an interrupted run has left must not be taken for a person's.
        let _lock = HomeLock::acquire(&home)?;
        Journal::clear(&home)?;
    }
    let plan = Plan::of(request)?;
    if home.is_initialised() {
        return found(&plan, &home, request);
    }
    request.keys.check(request.root_keys.keys())?;
    if request.dry_run {
        return Ok(planned(&plan, &home, request));
    }
    let entropy = source(&plan.holder.key())?;
    if !entropy.is_throwaway() && request.keys.passphrases.is_none() {
        officer.can_be_shown()?;
    }
    create_folder(home.root(), FOLDER_MODE)?;
    let _lock = HomeLock::acquire(&home)?;
    make(&plan, &home, request, clock, entropy, officer)
}

fn make(
    plan: &Plan,
    home: &Home,
    request: &InitRequest,
    clock: Clock,
    mut entropy: Entropy,
    officer: &mut dyn Officer,
) -> Result<Initialised, Failure> {
    // Before anybody writes down a passphrase.
    offline_files(request)
        .iter()
        .try_for_each(|(path, _)| require_absent(path))?;
    let throwaway = entropy.is_throwaway();
    let keys = NewKeys::draw(&mut entropy, request.root_keys)?;
    let log = keys.identity(
        &plan.holder,
        plan.network.id(),
        &plan.predecessors,
        clock.now(),
    )?;
    let passphrases = Passphrases::hand_over(
        &mut entropy,
        opens(request),
        request.keys.passphrases.as_deref(),
        officer,
    )?;
    let sealed = keys.root_files(&request.keys, &passphrases, &mut entropy)?;
    let mut incarnation = [0; 16];
    entropy.fill_bytes(&mut incarnation);

    let files = Files::of(plan, home, request, &keys, sealed)
        .with_passphrases(&passphrases)
        .with_identity(request, &log);
    Journal::begin(home, &request.keys.named(), files.paths())?;
    for file in &files.0 {
        file.write()?;
    }
    make_ground(
        home,
        plan,
        &log,
        Incarnation::from_bytes(incarnation),
        request.boot_folder.clone(),
    )?;
    for folder in [home.blobs(), home.index()] {
        create_folder(&folder, FOLDER_MODE)?;
    }
    // From here on the home holds an identity.
    write_new(
        &home.signing_key(),
        SECRET_MODE,
        keys.signing_file().as_bytes(),
    )?;
    Journal::end(home)?;

    let mut data = data(
        plan,
        home,
        request,
        &log.publisher(),
        peer_id(&keys.transport),
    );
    data.files = files.listed(home);
    data.root_encrypted = !throwaway;
    data.passphrases_shown = passphrases.were_shown();
    Ok(Initialised {
        data,
        keys: opens(request).concat(),
        unchanged: false,
    })
}

/// Guard and store of a home belong together by their incarnation; the store knows the identity
/// from the beginning.
fn make_ground(
    home: &Home,
    plan: &Plan,
    log: &IdentityLog,
    incarnation: Incarnation,
    boot_folder: Option<PathBuf>,
) -> Result<(), Failure> {
    let guard = Guard::create(&home.guard(), incarnation)
        .map_err(|error| store::open_failure(&home.guard(), &error))?;
    if let Some(record) = boot_record(boot_folder, &log.publisher()) {
        drop(guard.with_boot_record(record));
    }
    let store = Store::create(&home.store(), plan.network.id(), incarnation);
    let mut store = store.map_err(|error| store::open_failure(&home.store(), &error))?;
    store::begin_own(&mut store, log)
}

/// A home that holds an identity already: the same one is fine, another is not replaced.
fn found(plan: &Plan, home: &Home, request: &InitRequest) -> Result<Initialised, Failure> {
    let log = store::own_log(home)?;
    let differs = |what: &str| {
        let failure =
            Failure::new(ErrorCode::AlreadyInitialised).with("home", home.root().display());
        failure
            .with("publisher", log.publisher())
            .with("differs", what)
    };
    if !plan.holder.holds(&log) {
        return Err(differs("county"));
    }
    if log.network() != plan.network.id() {
        return Err(differs("network"));
    }
    if settings::contact(home)?.is_some_and(|contact| contact != request.contact) {
        return Err(differs("contact"));
    }
    let transport = read_key(
        &home.transport_key(),
        kreisnetz_identity::KeyRole::Transport,
    )?;
    let data = data(plan, home, request, &log.publisher(), peer_id(&transport));
    Ok(Initialised {
        data,
        keys: Vec::new(),
        unchanged: true,
    })
}

fn planned(plan: &Plan, home: &Home, request: &InitRequest) -> Initialised {
    let nobody = PublisherId::from_bytes([0; 32]);
    let data = InitData {
        publisher: Publisher {
            id: String::new(),
            ..plan::publisher(plan, &nobody)
        },
        check_digits: String::new(),
        files: planned_files(home, request),
        next: Vec::new(),
        ..data(plan, home, request, &nobody, String::new())
    };
    Initialised {
        data,
        keys: Vec::new(),
        unchanged: false,
    }
}

fn planned_files(home: &Home, request: &InitRequest) -> Vec<InitFile> {
    let own = [
        (home.config(), "config"),
        (home.network(), "network"),
        (home.drafts().join("county.toml"), "draft"),
        (home.drafts().join("node.toml"), "draft"),
        (home.transport_key(), "transport"),
        (home.signing_key(), "signing"),
    ];
    let own = own.into_iter().map(|(path, role)| InitFile {
        path: home.display_path(&path),
        role: role.to_owned(),
    });
    let offline = offline_files(request).into_iter();
    own.chain(offline.map(|(path, role)| InitFile {
        path: path.display().to_string(),
        role: role.to_owned(),
    }))
    .collect()
}

/// Returns the files that do not belong on the node, with their roles.
fn offline_files(request: &InitRequest) -> Vec<(PathBuf, &'static str)> {
    let keys = [SetKind::Root, SetKind::Next].into_iter();
    let keys = keys.flat_map(|set| {
        keys::set_files(&request.keys, set, request.root_keys)
            .into_iter()
            .map(move |path| (path, set.as_str()))
    });
    let identity = request
        .keys
        .named()
        .into_iter()
        .map(|folder| (folder.join(identity_file::NAME), "identity"));
    let words = request.keys.passphrases.iter();
    let words = words.flat_map(|folder| {
        (1..=request.root_keys.keys())
            .map(|officer| (passphrase_file(folder, officer), "passphrase"))
    });
    keys.chain(identity).chain(words).collect()
}

/// Returns the key files of each officer: a root key, and the one that follows it.
fn opens(request: &InitRequest) -> Vec<Vec<PathBuf>> {
    let files = |set| keys::set_files(&request.keys, set, request.root_keys);
    files(SetKind::Root)
        .into_iter()
        .zip(files(SetKind::Next))
        .map(|(root, next)| vec![root, next])
        .collect()
}

fn data(
    plan: &Plan,
    home: &Home,
    request: &InitRequest,
    publisher: &PublisherId,
    peer_id: String,
) -> InitData {
    let shown = |folder: &std::path::Path| folder.display().to_string();
    let root_dirs: Vec<String> = match &request.keys.root {
        RootKeysTo::OneFolder(folder) => vec![shown(folder)],
        RootKeysTo::Officers(folders) => folders.iter().map(|folder| shown(folder)).collect(),
    };
    InitData {
        publisher: plan::publisher(plan, publisher),
        peer_id,
        check_digits: publisher.check_digits().to_string(),
        network: network(plan),
        home: home.root().display().to_string(),
        files: Vec::new(),
        root_dir: root_dirs.first().cloned().unwrap_or_default(),
        root_dirs,
        next_dir: shown(&request.keys.next),
        passphrase_dir: request.keys.passphrases.as_deref().map(shown),
        root_encrypted: true,
        passphrases_shown: false,
        undo: None,
        next: vec![
            home.start_command().to_owned(),
            "kreisnetz publish".to_owned(),
            "kreisnetz draft new".to_owned(),
        ],
    }
}

fn network(plan: &Plan) -> InitNetwork {
    InitNetwork {
        id: plan.network.id().to_string(),
        name: plan.network.name().to_owned(),
        founding: plan.network.founders().len() as u64,
    }
}

/// A file to be written, with its content.
struct NewFile {
    path: std::path::PathBuf,
    role: &'static str,
    mode: u32,
    content: zeroize::Zeroizing<Vec<u8>>,
}

impl NewFile {
    fn write(&self) -> Result<(), Failure> {
        if let Some(folder) = self.path.parent() {
            create_folder(folder, FOLDER_MODE)?;
        }
        write_new(&self.path, self.mode, &self.content)
    }
}

fn secret(text: &str) -> zeroize::Zeroizing<Vec<u8>> {
    zeroize::Zeroizing::new(text.as_bytes().to_vec())
}

/// All files but the store, the guard and the signing key, in the order in which they are written.
struct Files(Vec<NewFile>);

impl Files {
    fn of(
        plan: &Plan,
        home: &Home,
        request: &InitRequest,
        keys: &NewKeys,
        sealed: Vec<keys::SetFile>,
    ) -> Self {
        let own = |path, role, mode, content: String| NewFile {
            path,
            role,
            mode,
            content: content.into_bytes().into(),
        };
        let peer = peer_id(&keys.transport);
        let mut files = vec![
            own(
                home.config(),
                "config",
                PLAIN_MODE,
                settings::text(plan, request),
            ),
            own(
                home.drafts().join("county.toml"),
                "draft",
                PLAIN_MODE,
                draft::profile(&plan.holder, &request.contact),
            ),
            own(
                home.drafts().join("node.toml"),
                "draft",
                PLAIN_MODE,
                draft::node(&plan.holder, &peer),
            ),
        ];
        if !plan.network_is_there {
            files.push(own(
                home.network(),
                "network",
                PLAIN_MODE,
                plan.network_text.clone(),
            ));
        }
        files.extend(sealed.into_iter().map(|file| NewFile {
            path: file.path,
            role: file.set.as_str(),
            mode: SECRET_MODE,
            content: secret(&file.text),
        }));
        let transport = secret(&keys.transport_file());
        files.push(NewFile {
            path: home.transport_key(),
            role: "transport",
            mode: SECRET_MODE,
            content: transport,
        });
        Self(files)
    }

    fn with_passphrases(mut self, passphrases: &Passphrases) -> Self {
        let files = passphrases.files().into_iter();
        self.0.extend(files.map(|(path, content)| NewFile {
            path,
            role: "passphrase",
            mode: SECRET_MODE,
            content,
        }));
        self
    }

    /// Adds the file that says whose the keys are, to every folder of theirs: any of them may be
    /// the last one left.
    fn with_identity(mut self, request: &InitRequest, log: &IdentityLog) -> Self {
        let files = request
            .keys
            .named()
            .into_iter()
            .map(|folder| folder.join(identity_file::NAME));
        let content = identity_file::bytes(log);
        self.0.extend(files.map(|path| NewFile {
            path,
            role: "identity",
            mode: PLAIN_MODE,
            content: content.clone().into(),
        }));
        self
    }

    fn paths(&self) -> Vec<std::path::PathBuf> {
        self.0.iter().map(|file| file.path.clone()).collect()
    }

    fn listed(&self, home: &Home) -> Vec<InitFile> {
        let mut listed: Vec<InitFile> = self
            .0
            .iter()
            .map(|file| InitFile {
                path: home.display_path(&file.path),
                role: file.role.to_owned(),
            })
            .collect();
        listed.push(InitFile {
            path: home.display_path(&home.signing_key()),
            role: "signing".to_owned(),
        });
        listed
    }
}
