//! Links the options of jemalloc, and development builds at a fixed address. Release builds stay
//! position-independent.
//!
//! The unoptimised program has over 400,000 relocations. Applying them takes a third of a short
//! command's run time, and the tests run thousands of commands.
#![allow(
    unexpected_cfgs,
    reason = "testnet/e2e shares this script, and lacks the feature"
)]

fn main() {
    #[cfg(feature = "jemalloc")]
    {
        println!("cargo::rerun-if-changed=src/jemalloc.c");
        // jemalloc has a weak default, so the linker would not look for ours.
        cc::Build::new()
            .file("src/jemalloc.c")
            .link_lib_modifier("+whole-archive")
            .compile("jemalloc_options");
    }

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
