//! Links development builds at a fixed address. Release builds stay position-independent.
//!
//! The unoptimised program has over 400,000 relocations. Applying them takes a third of a short
//! command's run time, and the tests run thousands of commands.

fn main() {
    // Without any such line, Cargo would run this script again after each change below the package.
    println!("cargo::rerun-if-env-changed=PROFILE");
    let is = |name, value| std::env::var(name).is_ok_and(|found| found == value);
    if is("PROFILE", "debug")
        && is("CARGO_CFG_TARGET_OS", "linux")
        && is("CARGO_CFG_TARGET_ENV", "gnu")
    {
        println!("cargo::rustc-link-arg-bins=-no-pie");
    }
}
