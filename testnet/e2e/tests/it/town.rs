//! Test harness. A `Town` is a small network of nodes, each with its own home.
//!
//! Nodes and commands run inside the test process, with short pauses. A test whose subject is the
//! operating system uses [`Node::spawn`] and [`Node::command`], which run the real program.

use std::collections::BTreeMap;
use std::io::{Read, Write};
use std::os::unix::fs::PermissionsExt;
use std::os::unix::net::UnixStream;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Output, Stdio};
use std::sync::LazyLock;
use std::thread::sleep;
use std::time::{Duration, Instant};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::moment_of;
use kreisnetz_catalog::{Chain, Trustee};
use kreisnetz_cli::{Process, Terminals, run_process};
use kreisnetz_daemon::daemon::{Embedded, Timing};
use kreisnetz_home::clock::Clock;
use kreisnetz_home::config::{Sources, find_home, load};
pub(crate) use kreisnetz_testkit::process::{Running, free_port};
use kreisnetz_testkit::process::{command, is_free, log_to};
use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;
use tempfile::TempDir;

/// Maximum time without progress. Must exceed the five-minute sync interval.
pub(crate) const STALL_TIMEOUT: Duration = Duration::from_secs(400);
/// `STALL_TIMEOUT` in seconds, for `curl --speed-time`.
pub(crate) const CURL_STALL: &str = "400";
const POLL_MIN: Duration = Duration::from_millis(20);
const POLL_MAX: Duration = Duration::from_millis(500);
/// Short pauses. The timeouts stay, because a busy machine would reach shorter ones.
const QUICK: Timing = Timing {
    poll_interval: Duration::from_millis(500),
    debounce: Duration::from_millis(50),
    settle_time: Duration::from_secs(2),
    rewrite_pause: Duration::from_millis(200),
    round_pause: Duration::from_millis(200),
    scrub_delay: Duration::from_millis(500),
    isolation_delay: Duration::from_secs(2),
    spread_time: Duration::ZERO,
    ..Timing::DEFAULT
};
/// The uid of `nobody`.
pub(crate) const NOBODY: u32 = 65_534;
/// The path of the program. Its file name is not `kreisnetz`.
pub(crate) const PROGRAM: &str = env!("CARGO_BIN_EXE_kreisnetz-e2e");
/// Official code and slug of each test county.
pub(crate) const COUNTIES: [(&str, &str); 8] = [
    ("03360", "uelzen"),
    ("03354", "luechow-dannenberg"),
    ("05558", "coesfeld"),
    ("08336", "loerrach"),
    ("07231", "bernkastel-wittlich"),
    ("12069", "potsdam-mittelmark"),
    ("13075", "vorpommern-greifswald"),
    ("09374", "neustadt-a-d-waldnaab"),
];

pub(crate) struct Town {
    pub(crate) nodes: Vec<Node>,
    folder: Folder,
}

/// Temporary folder for the test nodes. It is kept if the test fails.
struct Folder(TempDir);

impl Folder {
    fn new() -> Self {
        Self(tempfile::Builder::new().prefix("kn").tempdir().unwrap())
    }

    fn path(&self) -> &Path {
        self.0.path()
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        if std::thread::panicking() {
            self.0.disable_cleanup(true);
            eprintln!("homes and logs are kept in {}", self.path().display());
        }
    }
}

pub(crate) struct Node {
    pub(crate) slug: &'static str,
    pub(crate) home: PathBuf,
    pub(crate) port: u16,
    /// Applies when the node is next started inside the test process.
    pub(crate) timing: Timing,
    /// Environment variables for the node and its commands.
    pub(crate) variables: BTreeMap<String, String>,
    daemon: Option<Daemon>,
    /// Whether the node and all its commands run as processes.
    pub(crate) uses_processes: bool,
    /// The program that those processes run.
    pub(crate) program: PathBuf,
    clock_offset_days: u32,
    /// The uid to run commands as. `None` means the current user.
    pub(crate) user: Option<u32>,
    tmpfs: Option<Tmpfs>,
}

enum Daemon {
    Thread(Embedded),
    Process(Running),
}

/// Output and exit code of a command.
#[derive(Debug)]
pub(crate) struct CommandOutput {
    pub(crate) code: i32,
    pub(crate) stdout: String,
    pub(crate) stderr: String,
}

impl CommandOutput {
    /// Parses stdout as a single JSON document.
    pub(crate) fn json(&self) -> Value {
        serde_json::from_str(&self.stdout).unwrap_or_else(|error| panic!("{error}: {self:?}"))
    }

    #[track_caller]
    pub(crate) fn ok(self) -> Self {
        assert_eq!(self.code, 0, "{self:?}");
        self
    }

    /// Asserts the exit code and the slug of the JSON error, and returns the error document.
    pub(crate) fn fails(self, code: i32, slug: &str) -> Value {
        assert_eq!(self.code, code, "{self:?}");
        let document = self.json();
        assert_eq!(document["schema"], "kreisnetz.error/1", "{document}");
        assert_eq!(document["error"]["slug"], slug, "{document}");
        document
    }
}

impl From<Output> for CommandOutput {
    fn from(output: Output) -> Self {
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        Self {
            code: output.status.code().unwrap_or(-1),
            stdout: text(&output.stdout),
            stderr: text(&output.stderr),
        }
    }
}

impl Town {
    /// Creates a network of `count` nodes, starts them and waits until they are ready.
    pub(crate) fn started(count: usize) -> Self {
        let mut town = Self::founded(count);
        for node in &mut town.nodes {
            node.start();
        }
        for node in &town.nodes {
            node.wait_ready();
        }
        town
    }

    /// Like [`Self::started`], but each node is a process.
    pub(crate) fn spawned(count: usize) -> Self {
        let mut town = Self::founded(count);
        town.nodes.iter_mut().for_each(Node::spawn);
        town.nodes.iter().for_each(Node::wait_ready);
        town
    }

    /// Creates a network of `count` nodes without starting them.
    pub(crate) fn founded(count: usize) -> Self {
        Self::founded_with(count, &[])
    }

    /// Like [`Self::founded`], with environment variables for all nodes and commands.
    pub(crate) fn founded_with(count: usize, variables: &[(&str, &str)]) -> Self {
        let folder = Folder::new();
        let file = folder.path().join("charter.cbor");
        let network = kreisnetz_identity::NetworkId::derive("testnet", &[1; 16]);
        let mut charter = Chain::unfounded(network, "testnet");
        let mut nodes = Vec::new();
        // The first county is initialised last, so that its sheet lists the others' addresses.
        for (ags, slug) in COUNTIES.into_iter().take(count).rev() {
            std::fs::write(&file, charter.encode()).unwrap();
            let mut node = Node::new(slug, folder.path().join(ags));
            node.variables.extend(owned(variables));
            let created = node.init(ags, &file).ok().json();
            let peer = created["data"]["peer_id"].as_str().unwrap();
            let port = node.port;
            let inception = std::fs::read(node.home.join("identity.cbor")).unwrap();
            let identity = kreisnetz_identity::Identity::verify(&inception, network);
            let mut terms = charter.terms().clone();
            terms.add_trustee(Trustee {
                identity: identity.unwrap().into(),
                addresses: vec![format!("/ip4/127.0.0.1/tcp/{port}/p2p/{peer}")],
            });
            charter = Chain::found(network, terms).unwrap();
            nodes.insert(0, node);
        }
        for node in &nodes {
            std::fs::write(node.home.join("charter.cbor"), charter.encode()).unwrap();
            node.listen();
        }
        std::fs::write(&file, charter.encode()).unwrap();
        Self { nodes, folder }
    }

    /// Creates `count` nodes without initialising their homes.
    pub(crate) fn unfounded(count: usize) -> Self {
        let folder = Folder::new();
        let counties = COUNTIES.into_iter().take(count);
        let nodes = counties.map(|(ags, slug)| Node::new(slug, folder.path().join(ags)));
        Self {
            nodes: nodes.collect(),
            folder,
        }
    }

    /// Founds a network of all nodes. `address` is called to get each node's multiaddress.
    pub(crate) fn found(&mut self, address: impl Fn(usize, &Node) -> String) {
        let file = self.folder.path().join("charter.cbor");
        std::fs::write(
            &file,
            Chain::unfounded(kreisnetz_identity::NetworkId::production(), "kreisnetz").encode(),
        )
        .unwrap();
        let text = |path: &Path| path.to_str().unwrap().to_owned();
        let mut args = Vec::from(["charter", "propose", "-o", &text(&file)].map(str::to_owned));
        for (index, node) in self.nodes.iter().enumerate() {
            let created = node.init(COUNTIES[index].0, &file).ok().json();
            node.listen();
            let peer = created["data"]["peer_id"].as_str().unwrap();
            args.extend([
                "--trustee".to_owned(),
                text(&node.home.join("identity.cbor")),
                "--address".to_owned(),
                format!("{}={}/p2p/{peer}", node.slug, address(index, node)),
            ]);
        }
        std::fs::remove_file(&file).unwrap();
        self.nodes[0]
            .run(&args.iter().map(String::as_str).collect::<Vec<_>>())
            .ok();
        for node in &self.nodes {
            node.run(&["charter", "take", &text(&file), "--yes", "--no-input"])
                .ok();
        }
    }

    /// Advances the clock by `days` for all commands and nodes started from now on.
    pub(crate) fn advance_days(&mut self, days: u32) {
        for node in &mut self.nodes {
            node.clock_offset_days += days;
        }
    }

    /// Returns a node that has no home folder yet.
    pub(crate) fn visitor(&self, name: &'static str) -> Node {
        Node::new(name, self.folder().join(name))
    }

    /// Returns the parent folder of the homes.
    pub(crate) fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// Returns a clone of a node that listens on a different port.
    pub(crate) fn clone_node(&self, index: usize) -> Node {
        let node = &self.nodes[index];
        let home = node.home.with_extension("clone");
        copy_home(&node.home, &home);
        let _ = std::fs::remove_dir_all(home.join("run"));
        let mut clone = Node::new(node.slug, home);
        clone.clock_offset_days = node.clock_offset_days;
        clone.listen();
        clone
    }

    /// Adds a non-member county, and waits until its node is ready.
    pub(crate) fn join(&mut self, ags: &str, slug: &'static str) {
        self.join_with(ags, slug, |_| ());
    }

    /// Like [`Self::join`], but calls `configure` before starting the node.
    pub(crate) fn join_with(
        &mut self,
        ags: &str,
        slug: &'static str,
        configure: impl FnOnce(&mut Node),
    ) {
        let mut node = Node::new(slug, self.folder.path().join(ags));
        node.clock_offset_days = self.nodes[0].clock_offset_days;
        node.init(ags, &self.folder.path().join("charter.cbor"))
            .ok();
        node.listen();
        configure(&mut node);
        node.start();
        node.wait_ready();
        self.nodes.push(node);
    }
}

impl Node {
    pub(crate) fn new(slug: &'static str, home: PathBuf) -> Self {
        Self {
            slug,
            home,
            port: free_port(),
            timing: QUICK,
            variables: BTreeMap::new(),
            daemon: None,
            uses_processes: false,
            program: PROGRAM.into(),
            clock_offset_days: 0,
            user: None,
            tmpfs: None,
        }
    }

    pub(crate) fn init(&self, ags: &str, network: &Path) -> CommandOutput {
        let arguments = self.init_arguments(ags, network);
        let sheet = self.sheet();
        let mut arguments: Vec<_> = arguments.iter().map(String::as_str).collect();
        arguments.extend(["--no-input", "--json", "--sheet", &sheet]);
        self.run(&arguments)
    }

    pub(crate) fn init_command(&self, ags: &str, network: &Path) -> Command {
        let mut command = self.command(&[]);
        command.args(self.init_arguments(ags, network));
        command
    }

    fn init_arguments(&self, ags: &str, network: &Path) -> Vec<String> {
        let line = format!(
            "init --county {ags} --contact digital@{}.example --proxy none --network",
            self.slug
        );
        line.split(' ')
            .chain(network.to_str())
            .map(str::to_owned)
            .collect()
    }

    /// Returns the path of the recovery sheet.
    pub(crate) fn sheet(&self) -> String {
        self.home.with_extension("txt").display().to_string()
    }

    /// Runs `recover` with the `extra` arguments. The node must be stopped.
    pub(crate) fn recover(&self, extra: &[&str]) -> CommandOutput {
        let args = ["recover", "--sheet", &self.sheet(), "--yes", "--json"];
        // A deleted home has no settings that allow loopback.
        let loopback = ("KREISNETZ_NETWORK__PRIVATE_RANGES", "[\"127.0.0.0/8\"]");
        self.run_with(&[&args, extra].concat(), &[loopback])
    }

    /// Copies the home of a stopped node.
    pub(crate) fn snapshot(&self) -> PathBuf {
        let snapshot = self.home.with_extension("snapshot");
        copy_home(&self.home, &snapshot);
        snapshot
    }

    /// Replaces the home of a stopped node with a snapshot.
    pub(crate) fn restore(&self, snapshot: &Path) {
        std::fs::remove_dir_all(&self.home).unwrap();
        copy_home(snapshot, &self.home);
    }

    pub(crate) fn status(&self) -> Value {
        self.line("status --json").json()["data"].take()
    }

    /// Returns the ids of the health checks that fail.
    pub(crate) fn failing_checks(&self) -> Vec<String> {
        let status = self.status();
        let checks = status["checks"].as_array().unwrap().iter();
        checks
            .filter(|check| check["level"] != "ok")
            .map(|check| check["id"].as_str().unwrap().to_owned())
            .collect()
    }

    /// Returns a county's details as JSON, or null for an unknown county.
    pub(crate) fn publisher(&self, county: &str) -> Value {
        self.run(&["show", "--versions", &format!("{county}/"), "--json"])
            .json()["data"]
            .take()
    }

    /// Returns the title of an entry, unless it is unknown or withdrawn.
    pub(crate) fn title(&self, reference: &str) -> Option<String> {
        let shown = self.run(&["show", reference, "--json"]);
        let title = shown.json()["data"]["title"].as_str().map(str::to_owned);
        if shown.code == 0 { title } else { None }
    }

    #[track_caller]
    pub(crate) fn wait_title(&self, reference: &str, title: &str) {
        wait_for(
            &format!("{reference} as {title:?} at {}", self.home.display()),
            || self.title(reference).as_deref() == Some(title),
        );
    }

    /// Waits until a search returns exactly `expected`.
    #[track_caller]
    pub(crate) fn wait_hits(&self, query: &str, expected: &[&str]) {
        wait_for(&format!("{expected:?} at {}", self.slug), || {
            self.search(query) == expected
        });
    }

    /// Changes a setting.
    pub(crate) fn set(&self, key: &str, value: &str) {
        self.run(&["config", "set", key, value]).ok();
    }

    pub(crate) fn withdraw(&self, slug: &str, reason: &str) {
        self.run(&["withdraw", slug, "--reason", reason, "--yes"])
            .ok();
    }

    /// Publishes a service, and returns the response data.
    pub(crate) fn publish_service(&self, slug: &str, title: &str) -> Value {
        self.write_draft(slug, &service(title));
        self.publish()["data"].take()
    }

    /// Publishes a mirror of the product `title`.
    pub(crate) fn publish_mirror(&self, slug: &str, title: &str) {
        let fields = "kind = 'asset'\ntype = 'software'\nmirror = { source = 'Verzeichnis', as_of = 2026-03-01 }";
        self.write_draft(slug, &format!("title = '{title}'\n{fields}"));
        self.run(&["publish", &self.draft(slug), "--yes"]).ok();
    }

    /// Configures the node to listen on its port, to dial loopback addresses, and to do without mail.
    pub(crate) fn listen(&self) {
        let path = self.home.join("config.toml");
        let port = self.port;
        let text = std::fs::read_to_string(&path).unwrap_or_default();
        let mut settings: toml_edit::DocumentMut = text.parse().unwrap();
        let network = settings["network"].or_insert(toml_edit::table());
        network["listen"] = toml_edit::value(toml_edit::Array::from_iter([format!(
            "/ip4/127.0.0.1/tcp/{port}"
        )]));
        network["private_ranges"] = toml_edit::value(toml_edit::Array::from_iter(["127.0.0.0/8"]));
        // The program of an earlier release refuses this value.
        if self.program == Path::new(PROGRAM) {
            let mail = settings["mail"].or_insert(toml_edit::table());
            mail["relay"].or_insert(toml_edit::value("none"));
        }
        std::fs::write(path, settings.to_string()).unwrap();
    }

    /// Returns the environment of the node and its commands.
    fn environment(&self, extra: &[(&str, &str)]) -> BTreeMap<String, String> {
        let mut variables: BTreeMap<_, _> = owned(&[
            ("KREISNETZ_HOME", self.home.to_str().unwrap()),
            ("KREISNETZ_TESTNET_RESERVE", "off"),
            ("LANG", "en_GB.UTF-8"),
            ("PAGER", ""),
        ])
        .collect();
        if self.clock_offset_days > 0 {
            variables.insert(
                "KREISNETZ_TEST_NOW".to_owned(),
                format!("+{}d", self.clock_offset_days),
            );
        }
        variables.extend(self.variables.clone());
        variables.extend(owned(extra));
        variables
    }

    /// Returns a command that runs the real program.
    pub(crate) fn command(&self, arguments: &[&str]) -> Command {
        let mut command = command(&self.program, &self.home);
        command.args(arguments).stdin(Stdio::null());
        command.env_remove("LC_ALL").env_remove("LC_MESSAGES");
        command.envs(self.environment(&[]));
        if let Some(user) = self.user {
            command.uid(user).gid(user);
        }
        match &self.tmpfs {
            Some(tmpfs) => wrap_command(&tmpfs.nsenter_prefix(), &command),
            None => command,
        }
    }

    /// Transfers the home to `user` and runs all later commands as that user. Requires root.
    pub(crate) fn chown_to(&mut self, user: u32) {
        let town = self.home.parent().unwrap();
        std::fs::set_permissions(town, std::fs::Permissions::from_mode(0o755)).unwrap();
        assert!(
            Command::new("chown")
                .arg("-R")
                .arg(format!("{user}:{user}"))
                .arg(&self.home)
                .status()
                .unwrap()
                .success()
        );
        self.user = Some(user);
        self.uses_processes = true;
    }

    pub(crate) fn run(&self, arguments: &[&str]) -> CommandOutput {
        self.run_with(arguments, &[])
    }

    /// Runs a command line whose words are separated by single spaces.
    pub(crate) fn line(&self, line: &str) -> CommandOutput {
        self.run(&line.split(' ').collect::<Vec<_>>())
    }

    /// Runs a command line that must succeed, and returns the `data` of its JSON.
    #[track_caller]
    pub(crate) fn data(&self, line: &str) -> Value {
        self.line(&format!("{line} --json")).ok().json()["data"].take()
    }

    /// Repeats a command line until the `data` of its JSON satisfies `condition`, and returns that.
    /// The data is null while the command fails.
    #[track_caller]
    pub(crate) fn wait(&self, line: &str, condition: impl Fn(&Value) -> bool) -> Value {
        let mut data = Value::Null;
        wait_for(&format!("`{line}` at {}", self.slug), || {
            data = self.line(&format!("{line} --json")).json()["data"].take();
            condition(&data)
        });
        data
    }

    /// Runs a command with extra environment variables.
    pub(crate) fn run_with(&self, arguments: &[&str], variables: &[(&str, &str)]) -> CommandOutput {
        // `run` takes over the signals and the log of its process.
        if self.uses_processes || arguments.first() == Some(&"run") {
            let mut command = self.command(arguments);
            return command
                .envs(variables.iter().copied())
                .output()
                .unwrap()
                .into();
        }
        let (mut stdout, mut stderr) = (Vec::new(), Vec::new());
        let code = self.invoke(
            arguments,
            variables,
            Terminals::default(),
            [&mut stdout, &mut stderr],
        );
        CommandOutput {
            code: code.into(),
            stdout: String::from_utf8_lossy(&stdout).into_owned(),
            stderr: String::from_utf8_lossy(&stderr).into_owned(),
        }
    }

    /// Runs a command inside the test process, and returns its exit code.
    pub(crate) fn invoke(
        &self,
        arguments: &[&str],
        variables: &[(&str, &str)],
        terminals: Terminals,
        output: [&mut dyn Write; 2],
    ) -> u8 {
        self.invoke_with_input(arguments, variables, terminals, "", output)
    }

    /// Runs a command in a terminal, where the user types `input`.
    pub(crate) fn converse(&self, arguments: &[&str], input: &str) -> CommandOutput {
        let terminals = Terminals {
            stdin: true,
            stdout: true,
            stderr: false,
        };
        let mut stdout = Vec::new();
        let mut stderr = Vec::new();
        let variables = [("NO_COLOR", "1")];
        let output: [&mut dyn Write; 2] = [&mut stdout, &mut stderr];
        let code = self.invoke_with_input(arguments, &variables, terminals, input, output);
        CommandOutput {
            code: code.into(),
            stdout: String::from_utf8(stdout).unwrap(),
            stderr: String::from_utf8(stderr).unwrap(),
        }
    }

    fn invoke_with_input(
        &self,
        arguments: &[&str],
        variables: &[(&str, &str)],
        terminals: Terminals,
        input: &str,
        [stdout, stderr]: [&mut dyn Write; 2],
    ) -> u8 {
        let env = self.environment(variables);
        run_process(&mut Process {
            args: arguments.iter().map(|word| (*word).to_owned()).collect(),
            now: moment_of(Clock::from_variables(&env).unwrap().now()),
            env,
            system_dir: self.home.with_extension("etc"),
            stdin: &mut input.as_bytes(),
            stdout,
            stderr,
            terminals,
            tty_path: self.home.with_extension("tty"),
            columns: terminals.stdout.then_some(100),
            rows: None,
            owns_signals: false,
        })
    }

    pub(crate) fn start(&mut self) {
        self.start_with(&[]);
    }

    /// Starts the node with extra environment variables.
    pub(crate) fn start_with(&mut self, variables: &[(&str, &str)]) {
        /// With a single logger, `tracing` disables a message for good if a thread without a logger
        /// reaches it first.
        static SECOND_LOGGER: LazyLock<tracing::Dispatch> =
            LazyLock::new(|| tracing::Dispatch::new(tracing::subscriber::NoSubscriber::new()));

        if self.uses_processes {
            return self.spawn_with(variables);
        }
        LazyLock::force(&SECOND_LOGGER);
        let variables = self.environment(variables);
        let system = self.home.with_extension("etc");
        let location = find_home(None, &variables, &system);
        let loaded = load(Sources {
            location,
            system,
            variables,
        })
        .unwrap();
        let log = std::fs::File::options()
            .create(true)
            .append(true)
            .open(self.log_file());
        let node = Embedded::start_service(loaded, self.timing, log.unwrap());
        self.daemon = Some(Daemon::Thread(node.unwrap()));
    }

    /// Starts the node as a process, with its real pauses.
    pub(crate) fn spawn(&mut self) {
        self.spawn_with(&[]);
    }

    pub(crate) fn spawn_with(&mut self, variables: &[(&str, &str)]) {
        self.spawn_command(self.command(&["run"]), variables);
    }

    /// Starts the node through the program `wrapper`.
    pub(crate) fn spawn_wrapped(&mut self, wrapper: &[&str]) {
        self.spawn_command(wrap_command(wrapper, &self.command(&["run"])), &[]);
    }

    pub(crate) fn spawn_command(&mut self, mut command: Command, variables: &[(&str, &str)]) {
        log_to(&mut command, &self.log_file()).unwrap();
        let child = command.envs(variables.iter().copied()).spawn().unwrap();
        self.daemon = Some(Daemon::Process(Running(child)));
    }

    /// Moves a folder of the home to a private tmpfs. `None` moves the entire home.
    pub(crate) fn mount_tmpfs(&mut self, folder: Option<&str>, mebibytes: u32) {
        let folder = folder.map_or_else(|| self.home.clone(), |folder| self.home.join(folder));
        self.tmpfs = Some(Tmpfs::mount(&folder, mebibytes));
        self.uses_processes = true;
    }

    /// Returns the path of a file in the node's tmpfs, as seen from the test.
    pub(crate) fn tmpfs_path(&self, path: &str) -> PathBuf {
        self.tmpfs
            .as_ref()
            .unwrap()
            .host_path(&self.home.join(path))
    }

    /// Waits up to five seconds for the node to open its socket.
    fn await_socket(&self) {
        let socket = match self.tmpfs {
            Some(_) => self.tmpfs_path("run/read.sock"),
            None => self.home.join("run/read.sock"),
        };
        let end = Instant::now() + Duration::from_secs(5);
        while UnixStream::connect(&socket).is_err() && Instant::now() < end {
            sleep(Duration::from_millis(10));
        }
    }

    pub(crate) fn wait_ready(&self) {
        self.await_socket();
        let state = || self.line("status --json");
        wait_for(&format!("{} to be ready", self.slug), || {
            let status = state();
            status.code != 1
                && matches!(
                    status.json()["data"]["state"].as_str(),
                    Some("ready" | "degraded")
                )
                && status.json()["source"] == "node"
        });
    }

    /// Waits until the node responds, regardless of its state.
    pub(crate) fn wait_responsive(&self) {
        self.await_socket();
        wait_for(&format!("{} to respond", self.slug), || {
            let status = self.line("status --json");
            !status.stdout.is_empty() && status.json()["source"] == "node"
        });
    }

    /// Waits until the node has at least `count` connected peers.
    pub(crate) fn wait_peers(&self, count: u64) {
        let connected = || self.line("status --json").json()["data"]["peers"]["connected"].as_u64();
        wait_until(
            &format!("{count} peers of {}", self.slug),
            connected,
            |connected| *connected >= Some(count),
        );
    }

    /// Waits for the process to exit on its own, and returns its exit code.
    pub(crate) fn wait_exit(&mut self) -> Option<i32> {
        let exited = self.exited_within(STALL_TIMEOUT);
        exited.expect("the process exits").code()
    }

    /// Waits up to `time` for the process to exit on its own, and returns its status.
    pub(crate) fn exited_within(&mut self, time: Duration) -> Option<ExitStatus> {
        let Some(Daemon::Process(process)) = &mut self.daemon else {
            panic!("{} was not spawned", self.slug)
        };
        let end = Instant::now() + time;
        loop {
            if let Some(status) = process.try_wait().unwrap() {
                self.daemon = None;
                return Some(status);
            }
            if Instant::now() >= end {
                return None;
            }
            sleep(Duration::from_millis(2));
        }
    }

    pub(crate) fn signal(&self, signal: Signal) {
        let pid = Pid::from_raw(self.pid().try_into().unwrap());
        kill_process(pid.unwrap(), signal).unwrap();
    }

    pub(crate) fn pid(&self) -> u32 {
        match &self.daemon {
            Some(Daemon::Process(process)) => process.id(),
            _ => panic!("{} was not spawned", self.slug),
        }
    }

    fn log_file(&self) -> PathBuf {
        self.home.join("node.log")
    }

    pub(crate) fn log(&self) -> String {
        std::fs::read_to_string(self.log_file()).unwrap_or_default()
    }

    /// Kills the process with SIGKILL.
    pub(crate) fn kill(&mut self) {
        let daemon = self.daemon.take();
        assert!(
            matches!(daemon, Some(Daemon::Process(_))),
            "{} was not spawned",
            self.slug
        );
    }

    /// Stops the node gracefully, and returns its exit code.
    pub(crate) fn stop(&mut self) -> i32 {
        let is_thread = |daemon: &mut Daemon| matches!(daemon, Daemon::Thread(_));
        let Some(Daemon::Thread(node)) = self.daemon.take_if(is_thread) else {
            self.signal(Signal::TERM);
            return self.wait_exit().unwrap_or(-1);
        };
        let ports = self.listening_ports();
        let stopped = stop_thread(node).expect("the node stops");
        // A program that another test is starting shares our sockets until it has been loaded.
        for port in ports {
            wait_for("the port to be released", || is_free(port));
        }
        stopped.map_or_else(|failure| failure.exit_code().into(), |()| 0)
    }

    /// Returns the loopback ports in the node's settings file on which a node can listen.
    fn listening_ports(&self) -> Vec<u16> {
        let settings = std::fs::read_to_string(self.home.join("config.toml")).unwrap_or_default();
        let lines = settings.lines().filter(|line| {
            line.split(' ')
                .next()
                .is_some_and(|key| key.ends_with("listen"))
        });
        let port = |line: &str| {
            line.rsplit([':', '/'])
                .next()?
                .trim_end_matches(['"', ']'])
                .parse()
                .ok()
        };
        lines.filter_map(port).collect()
    }

    pub(crate) fn write_draft(&self, slug: &str, text: &str) {
        std::fs::create_dir_all(self.home.join("drafts")).unwrap();
        let mut file =
            std::fs::File::create(self.home.join("drafts").join(format!("{slug}.toml"))).unwrap();
        file.write_all(text.as_bytes()).unwrap();
    }

    /// Returns the folder in which the test keeps the county's TOML files.
    pub(crate) fn drafts(&self) -> String {
        self.home.join("drafts").display().to_string()
    }

    pub(crate) fn draft(&self, slug: &str) -> String {
        format!("{}/{slug}.toml", self.drafts())
    }

    /// Returns a published entry as a draft.
    pub(crate) fn text_of(&self, slug: &str) -> String {
        self.run(&["edit", slug]).ok().stdout
    }

    /// Runs `publish` with all drafts, if there are any.
    pub(crate) fn publish_with(&self, flags: &[&str]) -> CommandOutput {
        let folder = self.drafts();
        let mut files = std::fs::read_dir(&folder).into_iter().flatten().flatten();
        let has_drafts = files.any(|file| file.path().extension().is_some_and(|end| end == "toml"));

        let mut arguments = vec!["publish"];
        if has_drafts {
            arguments.push(folder.as_str());
        }
        arguments.extend_from_slice(flags);
        self.run(&arguments)
    }

    pub(crate) fn publish_draft(&self, slug: &str, flags: &[&str]) -> CommandOutput {
        self.run(&[&["publish", &self.draft(slug)], flags].concat())
    }

    pub(crate) fn publish(&self) -> Value {
        let timeout = format!("--timeout={}s", STALL_TIMEOUT.as_secs());
        let mut flags = vec!["--yes", "--json", "--wait", "0"];
        // Without the flag, an embedded node goes on offline if its peers are slow.
        if self.daemon.is_none() {
            flags.push(&timeout);
        }
        self.publish_with(&flags).ok().json()
    }

    /// Runs a search and returns the references of the hits.
    pub(crate) fn search(&self, query: &str) -> Vec<String> {
        let response = self.run(&["search", query, "--json"]).ok().json();
        response["data"]["items"]
            .as_array()
            .unwrap()
            .iter()
            .map(|item| item["ref"].as_str().unwrap().to_owned())
            .collect()
    }
}

/// Stops a node inside the test process. Returns `None` if it is stuck.
fn stop_thread(node: Embedded) -> Option<Result<(), Failure>> {
    let (sender, stopped) = std::sync::mpsc::channel();
    std::thread::spawn(move || drop(sender.send(node.stop())));
    stopped.recv_timeout(STALL_TIMEOUT).ok()
}

impl Drop for Node {
    fn drop(&mut self) {
        if let Some(Daemon::Thread(node)) = self.daemon.take() {
            assert!(
                stop_thread(node).is_some() || std::thread::panicking(),
                "{} did not stop",
                self.slug
            );
        }
        if std::thread::panicking() {
            let log = self.log();
            let tail: Vec<&str> = log.lines().rev().take(15).collect();
            eprintln!(
                "── {}\n{}",
                self.slug,
                tail.into_iter().rev().collect::<Vec<_>>().join("\n")
            );
        }
    }
}

/// A small tmpfs in a private mount namespace, kept alive by a child process.
#[derive(Debug)]
pub(crate) struct Tmpfs(Running);

impl Tmpfs {
    /// Mounts a tmpfs on `folder`, preserving its contents.
    fn mount(folder: &Path, mebibytes: u32) -> Self {
        let script = format!(
            "set -e; mkdir -p \"$0\" \"$0.copy\"; cp -a \"$0/.\" \"$0.copy\"; mount -t tmpfs -o size={mebibytes}m,mode=700 tmpfs \"$0\"; \
             cp -a \"$0.copy/.\" \"$0\"; rm -r \"$0.copy\"; echo; exec sleep infinity"
        );
        Self::unshare(
            &[
                "--user",
                "--map-current-user",
                "--keep-caps",
                "--mount",
                "sh",
                "-c",
                &script,
            ],
            folder,
        )
    }

    /// Runs `unshare` and waits until it prints something.
    pub(crate) fn unshare(args: &[&str], folder: &Path) -> Self {
        let mut command = Command::new("unshare");
        let mut holder = command
            .args(args)
            .arg(folder)
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let read = holder.stdout.as_mut().unwrap().read(&mut [0]).unwrap();
        assert_eq!(read, 1, "failed to set up the mount namespace");
        Self(Running(holder))
    }

    /// Returns the `nsenter` command prefix that enters the namespace.
    fn nsenter_prefix(&self) -> [String; 6] {
        let holder = self.0.id().to_string();
        [
            "nsenter",
            "--user",
            "--mount",
            "--preserve-credentials",
            "--target",
            &holder,
        ]
        .map(str::to_owned)
    }

    /// Returns the id of the process that keeps the namespace alive.
    pub(crate) fn pid(&self) -> u32 {
        self.0.id()
    }

    /// Translates a path inside the namespace to one that is accessible from outside.
    pub(crate) fn host_path(&self, path: &Path) -> PathBuf {
        Path::new(&format!("/proc/{}/root", self.0.id())).join(path.strip_prefix("/").unwrap())
    }
}

fn owned(variables: &[(&str, &str)]) -> impl Iterator<Item = (String, String)> {
    let pairs = variables.iter();
    pairs.map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
}

/// Writes to a file until the disk is full.
pub(crate) fn fill_disk(path: &Path) {
    let mut file = std::fs::OpenOptions::new()
        .create(true)
        .append(true)
        .open(path)
        .unwrap();
    for bytes in [1 << 20, 4_096] {
        let full = std::iter::repeat_with(|| file.write_all(&vec![1; bytes]))
            .find_map(Result::err)
            .unwrap();
        assert_eq!(full.kind(), std::io::ErrorKind::StorageFull);
    }
}

/// Wraps `inner` in another program, preserving its arguments and environment.
pub(crate) fn wrap_command(wrapper: &[impl AsRef<std::ffi::OsStr>], inner: &Command) -> Command {
    let (program, args) = wrapper.split_first().unwrap();
    let mut command = Command::new(program);
    command
        .args(args)
        .arg(inner.get_program())
        .args(inner.get_args())
        .stdin(Stdio::null());
    for (name, value) in inner.get_envs() {
        match value {
            Some(value) => command.env(name, value),
            None => command.env_remove(name),
        };
    }
    command
}

#[track_caller]
pub(crate) fn wait_for(what: &str, condition: impl FnMut() -> bool) {
    wait_until(what, condition, |condition| *condition);
}

/// Polls `progress` until `is_done`. Panics if the value stops increasing for [`STALL_TIMEOUT`].
#[track_caller]
pub(crate) fn wait_until<T: PartialOrd + std::fmt::Debug>(
    what: &str,
    mut progress: impl FnMut() -> T,
    is_done: impl Fn(&T) -> bool,
) {
    let mut best = None;
    let mut since = Instant::now();
    loop {
        let now = progress();
        if is_done(&now) {
            return;
        }
        if best.as_ref() < Some(&now) {
            best = Some(now);
            since = Instant::now();
        } else {
            assert!(
                since.elapsed() < STALL_TIMEOUT,
                "timed out waiting for {what}; last value: {now:?}"
            );
        }
        sleep((since.elapsed() / 4).clamp(POLL_MIN, POLL_MAX));
    }
}

/// Returns a pseudorandom number less than `bound` (xorshift64).
pub(crate) fn random_below(state: &mut u64, bound: usize) -> usize {
    *state ^= *state << 13;
    *state ^= *state >> 7;
    *state ^= *state << 17;
    usize::try_from(*state % bound as u64).unwrap()
}

/// Copies a home, even while its node is running. Ignores errors on index files.
pub(crate) fn copy_home(from: &Path, to: &Path) {
    let copied = Command::new("cp")
        .arg("-a")
        .args([from, to])
        .output()
        .unwrap();
    let errors = String::from_utf8_lossy(&copied.stderr).into_owned();
    let is_index = |line: &str| line.contains("/index/");
    assert!(errors.lines().all(is_index), "{errors}");
}

/// Returns a valid draft of a service.
pub(crate) fn service(title: &str) -> String {
    format!(
        r#"kind = "service"
title = "{title}"
summary = "Räume und Plätze im Landkreis finden und buchen."
description = "{title} ist die Buchungsplattform für Räume und Plätze im Landkreis. Gemeinden, Vereine und Betriebe stellen ein, was frei ist; wer einen Arbeitsplatz, einen Saal oder einen Grillplatz sucht, findet und bucht ihn dort."
tasks = ["vhs"]
state = "operation"
audience = ["citizens"]
url = "https://raeume.example/"
"#
    )
}

#[test]
fn temp_directory_is_kept_when_test_fails() {
    let town = Town::unfounded(1);
    let folder = town.folder().to_owned();
    let failed = std::thread::spawn(move || assert!(town.nodes.is_empty(), "on purpose"));
    assert!(failed.join().is_err());
    std::fs::remove_dir(folder).unwrap();
}
