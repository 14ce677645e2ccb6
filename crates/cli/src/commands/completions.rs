//! `completions`: prints a shell completion script.

use kreisnetz_api::failure::Failure;

use crate::invocation::Invocation;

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

pub(super) fn main(
    mut invocation: Invocation<'_, '_>,
    args: CompletionsArgs,
) -> Result<u8, Failure> {
    let shell = match args.shell {
        Shell::Bash => clap_complete::Shell::Bash,
        Shell::Zsh => clap_complete::Shell::Zsh,
        Shell::Fish => clap_complete::Shell::Fish,
    };
    let mut script = Vec::new();
    clap_complete::generate(
        shell,
        &mut invocation.grammar.clone(),
        "kreisnetz",
        &mut script,
    );
    invocation
        .output()
        .text(&String::from_utf8_lossy(&script))?;
    Ok(0)
}
