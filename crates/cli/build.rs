//! Links development builds at a fixed address. Release builds stay position-independent.
//!
//! The unoptimised program has over 400,000 relocations. Applying them takes a third of a short
//! command's run time, and the tests run thousands of commands.

fn main() {
    // `crates/e2e` uses this script too, so the path must be valid from both folders.
    println!("cargo::rerun-if-changed=../cli/build.rs");
    let is = |name, value| std::env::var(name).is_ok_and(|found| found == value);
    if is("PROFILE", "debug")
        && is("CARGO_CFG_TARGET_OS", "linux")
        && is("CARGO_CFG_TARGET_ENV", "gnu")
    {
        println!("cargo::rustc-link-arg-bins=-no-pie");
    }
}
