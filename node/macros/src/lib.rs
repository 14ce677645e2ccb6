//! Checks the keys and arguments of messages against the English Fluent files while compiling.
//!
//! Use these macros through `kreisnetz_api`, which documents them.

mod label;
mod message;
mod signatures;

use proc_macro::TokenStream;
use syn::{Error, parse_macro_input};

#[proc_macro]
pub fn msg(input: TokenStream) -> TokenStream {
    let expanded = message::expand(&parse_macro_input!(input));
    expanded.unwrap_or_else(Error::into_compile_error).into()
}

#[proc_macro]
pub fn failure(input: TokenStream) -> TokenStream {
    let expanded = message::expand_failure(&parse_macro_input!(input));
    expanded.unwrap_or_else(Error::into_compile_error).into()
}

#[proc_macro_derive(Label, attributes(label))]
pub fn label(input: TokenStream) -> TokenStream {
    let expanded = label::expand(&parse_macro_input!(input));
    expanded.unwrap_or_else(Error::into_compile_error).into()
}
