//! `completions`: prints a shell completion script.
//!
//! The scripts pass the words of the command line to `kreisnetz __complete`, which prints one
//! candidate per line. Candidates come from other counties' catalogs, so any that contains a
//! character with a meaning to a shell is dropped, and the scripts never evaluate them.

mod candidates;

use std::io::sink;

use kreisnetz_api::failure::Failure;

use crate::invocation::Invocation;
use crate::output::write_out;
use crate::process::Process;

/// Name of the hidden command that prints completion candidates.
pub(crate) const REQUEST: &str = "__complete";

const BASH: &str = r#"_kreisnetz() {
    mapfile -t COMPREPLY < <(command kreisnetz __complete "${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
    if [[ ${COMPREPLY[0]-} == */ ]]; then compopt -o nospace 2>/dev/null; fi
    return 0
}
complete -o default -F _kreisnetz kreisnetz
"#;

const ZSH: &str = r#"#compdef kreisnetz
_kreisnetz() {
    local -a found
    found=(${(f)"$(command kreisnetz __complete "${(@)words[2,CURRENT]}" 2>/dev/null)"})
    if (( ! $#found )); then
        _files
    elif [[ $found[1] == */ ]]; then
        compadd -S '' -a found
    else
        compadd -a found
    fi
}
if [[ $funcstack[1] == _kreisnetz ]]; then _kreisnetz "$@"; else compdef _kreisnetz kreisnetz; fi
"#;

const FISH: &str = r#"function __kreisnetz_complete
    set -l before (commandline -opc)
    set -e before[1]
    set -l current (commandline -ct)
    set -l found (command kreisnetz __complete $before "$current" 2>/dev/null)
    if set -q found[1]
        printf '%s\n' $found
    else
        __fish_complete_path "$current"
    end
end
complete -c kreisnetz -f -a '(__kreisnetz_complete)'
"#;

#[derive(clap::Parser, Debug)]
#[command(name = "completions")]
pub(super) struct CompletionsArgs {
    #[arg(value_name = "SHELL")]
    shell: Shell,
}

#[derive(Clone, Copy, Debug, Eq, PartialEq, clap::ValueEnum)]
enum Shell {
    Bash,
    Zsh,
    Fish,
}

pub(super) fn main(invocation: Invocation<'_, '_>, args: CompletionsArgs) -> Result<u8, Failure> {
    let script = match args.shell {
        Shell::Bash => BASH,
        Shell::Zsh => ZSH,
        Shell::Fish => FISH,
    };
    write_out(invocation.process.stdout, script).map(|()| 0)
}

/// Prints the completion candidates for a partial command line. Prints nothing if an error occurs.
pub(crate) fn complete(process: &mut Process<'_>) -> Result<u8, Failure> {
    let mut out = sink();
    let mut err = sink();
    let mut silent = process.with_stdout(&mut out);
    silent.stderr = &mut err;
    silent.owns_signals = false;

    let found = candidates::find(&mut silent);
    let lines: String = found
        .into_iter()
        .filter(|word| is_inert(word))
        .map(|word| word + "\n")
        .collect();
    write_out(process.stdout, &lines).map(|()| 0)
}

/// Whether `word` has no special meaning to a shell.
fn is_inert(word: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "-_./,=äöüß".contains(c);
    // zsh expands a leading `=` to the path of a command.
    !word.is_empty() && !word.starts_with('=') && word.chars().all(is_plain)
}

#[cfg(test)]
mod tests {
    use super::is_inert;

    #[test]
    fn drops_words_that_a_shell_would_interpret() {
        assert!(is_inert("uelzen/kuubu-2") && is_inert("--topic=a,b"));
        for word in [
            "$(id)", "`id`", "a b", "a\nb", "a;b", "*", "~", "=ls", "a\tb", "\x1b[2J", "!!",
            "{a,b}", "'", "",
        ] {
            assert!(!is_inert(word), "{word:?}");
        }
    }
}
