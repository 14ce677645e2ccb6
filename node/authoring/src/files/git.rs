//! Reads a commit with the user's `git`.
//!
//! `git archive` would run the repository's filters, and the working tree can hide local passwords. So
//! names and modes come from `ls-tree`, bytes from `cat-file`, and attributes from `check-attr`.
//!
//! Somebody else may have written the repository's settings, and many of them name a program. So only
//! commands that read objects and names are run here. Whatever compares the content of the working
//! tree (`status`, `diff`, `ls-files --modified`) runs filters, and `log` and `tag` can run `gpg.program`.

use std::collections::BTreeSet;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::fmt::strtime;
use kreisnetz_api::Moment;
use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_entries::encoding::decode_lossy;
use kreisnetz_home::{Home, io_failure};
use unicode_normalization::UnicodeNormalization;

/// Maximum size of a licence text or a `.gitignore` that is read.
pub(crate) const TEXT_BYTES_MAX: u64 = 256 << 10;

/// Maximum size of git's answer to one command. The names of the most files that a release can have take less.
const OUTPUT_BYTES_MAX: u64 = 32 << 20;
/// Maximum size of the list of a commit's files, which is slow to make. That of a release takes at most 3 MiB.
const LIST_BYTES_MAX: u64 = 8 << 20;
/// Number of bytes that are kept of git's error messages.
const MESSAGE_BYTES_MAX: u64 = 4 << 10;

/// What a pipe holds on Linux.
const PIPE_BYTES: usize = 64 << 10;

/// The options with which git writes a complete index into one file, and runs no hook afterwards.
const SCRATCH_INDEX: [&str; 8] = [
    "-c",
    "core.hooksPath=/dev/null",
    "-c",
    "core.splitIndex=false",
    "-c",
    "core.sparseCheckout=false",
    "-c",
    "core.protectNTFS=false",
];

/// A folder that git tracks, at the commit that is checked out.
#[derive(Clone, Debug)]
pub(crate) struct Checkout {
    home: Home,
    folder: PathBuf,
    /// How many folders lie between this one and the top of the working tree, counting this one.
    pub(super) depth: usize,
    pub(crate) commit: String,
    /// The commit's tags, the highest version first.
    pub(crate) tags: Vec<String>,
}

/// A line of `git ls-tree`.
pub(crate) struct Object {
    pub(crate) path: Vec<u8>,
    /// In octal, such as `100755`.
    pub(crate) mode: String,
    pub(crate) id: String,
    pub(crate) size: u64,
}

impl Object {
    pub(super) fn is_regular_file(&self) -> bool {
        self.mode.starts_with("100")
    }

    pub(super) fn is_link(&self) -> bool {
        self.mode == "120000"
    }

    pub(super) fn is_submodule(&self) -> bool {
        self.mode == "160000"
    }
}

/// An answer of `git check-attr`.
pub(super) struct Attribute {
    pub(super) path: Vec<u8>,
    pub(super) name: String,
    /// `set` for an attribute without a value.
    pub(super) value: String,
}

/// Whether `folder` is the top of a working tree.
pub(crate) fn is_top(folder: &Path) -> bool {
    let git = folder.join(".git");
    git.is_file() || git.join("objects").is_dir() || git.join("commondir").is_file()
}

/// Whether `folder` holds a history itself, as a bare repository and a `.git` do.
fn is_bare(folder: &Path) -> bool {
    let has = |name| folder.join(name).exists();
    has("HEAD") && has("objects") && (has("refs") || has("packed-refs"))
}

pub(crate) fn is_repository(folder: &Path) -> bool {
    is_top(folder) || is_bare(folder)
}

impl Checkout {
    /// Returns `None` unless the commit has files in `folder`.
    ///
    /// # Errors
    ///
    /// Fails if git cannot read the repository. Taking it for a plain folder would publish what git ignores.
    pub(crate) fn open(home: &Home, folder: &Path) -> Result<Option<Self>, Failure> {
        // A working tree may lie inside a bare repository, so the nearest one decides.
        let is_history = home.as_user(folder, || {
            let absolute = folder.canonicalize().unwrap_or_default();
            absolute
                .ancestors()
                .find(|step| is_repository(step))
                .is_some_and(|nearest| !is_top(nearest))
        });
        if is_history {
            return Err(
                failure!("error-import_invalid-bare", file = folder.display())
                    .hint(msg!("hint-import_invalid-bare")),
            );
        }
        let Some(mut checkout) = Self::find(home, folder) else {
            return Ok(None);
        };

        checkout.commit = checkout.text(&[
            "rev-list",
            "--max-count=1",
            "--ignore-missing",
            "HEAD",
            "--",
        ])?;
        if !checkout.commit.is_empty() && !checkout.run(&["ls-tree", &checkout.commit])?.is_empty()
        {
            checkout.tags = checkout.read_tags()?;
            Ok(Some(checkout))
        } else if checkout.depth > 0 {
            Ok(None)
        } else {
            Err(
                failure!("error-import_invalid-no_commit", file = folder.display())
                    .hint(msg!("hint-import_invalid-no_commit")),
            )
        }
    }

    /// Returns the working tree around `folder`, without a commit.
    fn find(home: &Home, folder: &Path) -> Option<Self> {
        let depth = home.as_user(folder, || {
            folder.canonicalize().ok()?.ancestors().position(is_top)
        })?;
        Some(Self {
            home: home.clone(),
            folder: folder.to_owned(),
            depth,
            commit: String::new(),
            tags: Vec::new(),
        })
    }

    /// Whether git ignores all of `folder`, as with a build.
    pub(crate) fn ignores_all(home: &Home, folder: &Path) -> bool {
        Self::find(home, folder).is_some_and(|around| around.run(&["check-ignore", "."]).is_ok())
    }

    /// Returns the files that git ignores at or below `name` in `folder`, with composed names.
    pub(crate) fn ignored_in(
        home: &Home,
        folder: &Path,
        name: &str,
    ) -> Result<Vec<String>, Failure> {
        let Some(around) = Self::find(home, folder) else {
            return Ok(Vec::new());
        };
        // On disk, a file from a Mac has a decomposed name.
        let composed = format!(":(literal){name}");
        let decomposed: String = composed.nfd().collect();
        let paths = around.paths(&["--others", "--ignored", "--", &composed, &decomposed])?;
        Ok(paths.iter().map(|path| path.nfc().collect()).collect())
    }

    /// Lists the files, links and submodules, relative to the folder.
    pub(crate) fn objects(&self) -> Result<Vec<Object>, Failure> {
        self.list("-r")
    }

    /// Returns the names and texts of the wanted files at the top of the repository.
    pub(crate) fn texts_at_top(
        &self,
        is_wanted: impl Fn(&str) -> bool,
    ) -> Result<Vec<(String, String)>, Failure> {
        let mut texts = Vec::new();
        for object in self.list("--full-tree")? {
            let name = decode_lossy(&object.path);
            let is_small_file = object.is_regular_file() && object.size <= TEXT_BYTES_MAX;
            if is_small_file && is_wanted(&name) {
                let text = self.text(&["cat-file", "blob", &object.id])?;
                texts.push((name, text));
            }
        }
        Ok(texts)
    }

    fn list(&self, scope: &str) -> Result<Vec<Object>, Failure> {
        let parse = |line: &[u8]| {
            let tab = line.iter().position(|byte| *byte == b'\t')?;
            let fields: Vec<&str> = str::from_utf8(&line[..tab])
                .ok()?
                .split_whitespace()
                .collect();
            let [mode, _type, id, size] = fields[..] else {
                return None;
            };
            Some(Object {
                path: line[tab + 1..].to_vec(),
                mode: mode.to_owned(),
                id: id.to_owned(),
                size: size.parse().unwrap_or(0),
            })
        };
        let listing = self.output_up_to(
            LIST_BYTES_MAX,
            command(&["ls-tree", scope, "-z", "--long", &self.commit]),
            &[],
        )?;
        let lines = listing
            .split(|byte| *byte == 0)
            .filter(|line| !line.is_empty());
        lines
            .map(|line| parse(line).ok_or_else(|| self.failure("unexpected output of ls-tree")))
            .collect()
    }

    /// Returns those of the attributes `names` that the commit gives to `paths`.
    pub(super) fn attributes(
        &self,
        names: &[&str],
        paths: &BTreeSet<Vec<u8>>,
    ) -> Result<Vec<Attribute>, Failure> {
        // Before version 2.40, git reads attributes only from the working tree or from an index. Both
        // may differ from the commit, so it gets an index of its own.
        let temporary = std::env::temp_dir();
        let scratch = self.home.as_user(&temporary, tempfile::tempdir);
        let scratch = scratch.map_err(|error| io_failure(&temporary, &error))?;
        let answer = self.check_attributes(&scratch.path().join("index"), names, paths);
        self.home.as_user(&temporary, || drop(scratch));

        let answer = answer?;
        let fields: Vec<&[u8]> = answer.split(|byte| *byte == 0).collect();
        let (triples, _) = fields.as_chunks();
        let given = triples
            .iter()
            .filter(|[_, _, value]| !matches!(*value, b"unspecified" | b"unset"));
        let attributes = given.map(|[path, name, value]| Attribute {
            path: path.to_vec(),
            name: decode_lossy(name),
            value: decode_lossy(value),
        });
        Ok(attributes.collect())
    }

    fn check_attributes(
        &self,
        index: &Path,
        names: &[&str],
        paths: &BTreeSet<Vec<u8>>,
    ) -> Result<Vec<u8>, Failure> {
        let with_index = |arguments: &[&str]| {
            let mut git = command(&[&SCRATCH_INDEX[..], arguments].concat());
            git.env("GIT_INDEX_FILE", index);
            git
        };
        self.output(
            with_index(&["read-tree", "--no-recurse-submodules", &self.commit]),
            &[],
        )?;

        let mut input = Vec::new();
        for path in paths {
            input.extend(path);
            input.push(0);
        }
        let arguments = [&["check-attr", "--cached", "--stdin", "-z"], names].concat();
        self.output(with_index(&arguments), &input)
    }

    /// Returns the paths that git tracks or would add. An untracked folder is one path.
    pub(crate) fn local_paths(&self) -> Result<BTreeSet<String>, Failure> {
        self.paths(&[
            "--cached",
            "--others",
            "--directory",
            "--no-empty-directory",
        ])
    }

    /// Returns the paths that git ignores. An ignored folder is one path.
    pub(crate) fn ignored_paths(&self) -> Result<BTreeSet<String>, Failure> {
        self.paths(&["--others", "--ignored", "--directory"])
    }

    /// Returns the paths that a sparse checkout keeps off the disk.
    pub(crate) fn sparse_paths(&self) -> Result<BTreeSet<String>, Failure> {
        let tagged = self.paths(&["--cached", "-t"])?;
        let sparse = tagged.iter().filter_map(|line| line.strip_prefix("S "));
        Ok(sparse.map(str::to_owned).collect())
    }

    fn paths(&self, selection: &[&str]) -> Result<BTreeSet<String>, Failure> {
        let arguments = [&["ls-files", "-z", "--exclude-standard"], selection].concat();
        let listing = self.run(&arguments)?;
        let listing = String::from_utf8_lossy(&listing);
        Ok(listing.split_terminator('\0').map(str::to_owned).collect())
    }

    fn read_tags(&self) -> Result<Vec<String>, Failure> {
        let tags = self.text(&[
            "-c",
            "versionsort.suffix=-",
            "for-each-ref",
            "--format=%(refname:lstrip=2)",
            "--sort=-version:refname",
            "refs/tags",
        ])?;
        if tags.is_empty() {
            return Ok(Vec::new());
        }

        // Before version 2.45, `--points-at` does not follow a tag of a tag.
        let targets = self.text(&["show-ref", "--tags", "--dereference"])?;
        let prefix = format!("{} refs/tags/", self.commit);
        let own: BTreeSet<&str> = targets
            .lines()
            .filter_map(|line| Some(line.strip_prefix(&prefix)?.trim_end_matches("^{}")))
            .collect();
        let tags = tags.lines().filter(|tag| own.contains(tag));
        Ok(tags.map(str::to_owned).collect())
    }

    /// Returns the subjects of the commits after `earlier` that change the folder, without merges. The
    /// newest comes first. Each has the time when it was written, which a rebase keeps.
    pub(crate) fn subjects_since(&self, earlier: &str) -> Result<Vec<(Moment, String)>, Failure> {
        let range = format!("^{earlier}");
        let listing = self.text(&[
            "rev-list",
            "--no-merges",
            "--full-history",
            "--encoding=UTF-8",
            "--format=>%at %s",
            &self.commit,
            &range,
            "--",
            ".",
        ])?;
        let subjects = listing.lines().filter_map(|line| {
            let (seconds, subject) = line.strip_prefix('>')?.split_once(' ')?;
            let written = Timestamp::from_second(seconds.parse().ok()?).ok()?;
            Some((Moment::from_timestamp(written), subject.to_owned()))
        });
        Ok(subjects.collect())
    }

    /// Returns the day of the commit, in its committer's time zone.
    pub(crate) fn date(&self) -> Option<Date> {
        let object = self.text(&["cat-file", "commit", &self.commit]).ok()?;
        let committer = object.lines().find(|line| line.starts_with("committer "))?;
        let mut words = committer.rsplit(' ');
        let offset = strtime::parse("%z", words.next()?).ok()?.offset()?;
        let time = Timestamp::from_second(words.next()?.parse().ok()?).ok()?;
        Some(offset.to_datetime(time).date())
    }

    /// Returns the address that this was cloned from. It may contain credentials.
    pub(crate) fn origin(&self) -> Option<String> {
        self.text(&["config", "--get", "remote.origin.url"]).ok()
    }

    /// Returns the message of an annotated tag, without its signature.
    pub(crate) fn tag_message(&self, tag: &str) -> Option<String> {
        let object = self
            .text(&["cat-file", "tag", &format!("refs/tags/{tag}")])
            .ok()?;
        let (_header, message) = object.split_once("\n\n")?;
        let lines: Vec<&str> = message
            .lines()
            .take_while(|line| !line.starts_with("-----BEGIN "))
            .filter(|line| !line.contains("-by: "))
            .collect();
        Some(lines.join("\n"))
    }

    pub(crate) fn has_commit(&self, commit: &str) -> bool {
        self.run(&["cat-file", "-e", "--", commit]).is_ok()
    }

    /// Whether the history is complete, and does not have `commit`.
    pub(crate) fn is_unrelated_to(&self, commit: &str) -> bool {
        !self.has_commit(commit) && !self.is_shallow()
    }

    pub(crate) fn is_shallow(&self) -> bool {
        let answer = self.text(&["rev-parse", "--is-shallow-repository"]);
        !answer.is_ok_and(|answer| answer == "false")
    }

    pub(crate) fn has_file(&self, path: &str) -> bool {
        let object = format!("{}:./{path}", self.commit);
        self.run(&["cat-file", "-e", "--", &object]).is_ok()
    }

    /// Passes the content of each blob to `receive`, with the value that came with its id.
    pub(crate) fn read_blobs<T>(
        &self,
        blobs: &[(&str, T)],
        mut receive: impl FnMut(&T, &mut dyn Read) -> Result<(), Failure>,
    ) -> Result<(), Failure> {
        let git = command(&["cat-file", "--batch", "--buffer"]);
        let mut child = self.spawn(git, Stdio::null())?;
        let mut input = child.stdin.take().expect("stdin is piped");
        let stdout = child.stdout.take().expect("stdout is piped");
        let ids: String = blobs.iter().flat_map(|(id, _)| [*id, "\n"]).collect();
        let failed = |error: io::Error| self.failure(error);

        // Git answers while it reads. Closing its output ends it, and so the thread that writes.
        let result = std::thread::scope(|scope| {
            scope.spawn(move || input.write_all(ids.as_bytes()));
            let mut output = BufReader::with_capacity(PIPE_BYTES, stdout);
            blobs.iter().try_for_each(|(id, value)| {
                let mut header = String::new();
                output.read_line(&mut header).map_err(failed)?;
                let size = header
                    .split_whitespace()
                    .nth(2)
                    .and_then(|size| size.parse().ok());
                let size = size.ok_or_else(|| self.failure(format!("object {id} is missing")))?;
                receive(value, &mut output.by_ref().take(size))?;
                // A line feed follows, unless git has died halfway.
                output.read_exact(&mut [0]).map_err(failed)
            })
        });

        child.wait().map_err(failed)?;
        result
    }

    fn text(&self, arguments: &[&str]) -> Result<String, Failure> {
        Ok(decode_lossy(&self.run(arguments)?).trim().to_owned())
    }

    fn run(&self, arguments: &[&str]) -> Result<Vec<u8>, Failure> {
        self.output(command(arguments), &[])
    }

    fn output(&self, git: Command, input: &[u8]) -> Result<Vec<u8>, Failure> {
        self.output_up_to(OUTPUT_BYTES_MAX, git, input)
    }

    fn output_up_to(&self, limit: u64, git: Command, input: &[u8]) -> Result<Vec<u8>, Failure> {
        let mut child = self.spawn(git, Stdio::piped())?;
        let mut stdin = child.stdin.take().expect("stdin is piped");
        let stdout = child.stdout.take().expect("stdout is piped");
        let mut stderr = child.stderr.take().expect("stderr is piped");
        let mut answer = Vec::new();
        let mut message = Vec::new();

        // Git answers while it reads, and would wait forever once one of its pipes is full.
        let read = std::thread::scope(|scope| {
            // If git stops reading, its exit code says why.
            scope.spawn(move || stdin.write_all(input));
            scope.spawn(|| {
                (&mut stderr)
                    .take(MESSAGE_BYTES_MAX)
                    .read_to_end(&mut message)?;
                io::copy(&mut stderr, &mut io::sink())
            });
            // Closing the pipe ends a git that has more to say.
            stdout.take(limit + 1).read_to_end(&mut answer)
        });
        let status = child.wait().map_err(|error| self.failure(error))?;
        read.map_err(|error| self.failure(error))?;

        if answer.len() as u64 > limit {
            let mib = limit >> 20;
            return Err(
                failure!("error-too_large-git", file = self.folder.display(), mib)
                    .hint(msg!("hint-import_invalid-tree")),
            );
        }
        if !status.success() {
            let message = String::from_utf8_lossy(&message);
            return Err(self.failure(message.lines().next().unwrap_or_default()));
        }
        Ok(answer)
    }

    fn spawn(&self, mut git: Command, stderr: Stdio) -> Result<Child, Failure> {
        git.stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(stderr);
        self.home
            .spawn_as_user(&self.folder, &mut git)
            .map_err(|error| self.failure(error))
    }

    fn failure(&self, why: impl std::fmt::Display) -> Failure {
        failure!("error-import_invalid-git", file = self.folder.display(), %why)
            .hint(msg!("hint-import_invalid-git"))
    }
}

fn command(arguments: &[&str]) -> Command {
    let mut git = Command::new("git");
    git.args(["--no-optional-locks", "--no-replace-objects"]);
    // Reading the index starts this program. Old versions of git take `false` for its name.
    git.args(["-c", "core.fsmonitor="]);
    // A partial clone fetches missing objects with programs that its settings name. Old versions
    // of git know only the second variable, which here lists a name that no protocol has.
    git.env("GIT_NO_LAZY_FETCH", "1");
    git.env("GIT_ALLOW_PROTOCOL", "none");
    git.args(arguments);
    // In a hook, these name the hook's repository.
    for name in ["GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"] {
        git.env_remove(name);
    }
    git
}
