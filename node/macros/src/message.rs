//! Expands `msg!` and `failure!`.

use heck::ToUpperCamelCase;
use proc_macro2::TokenStream;
use quote::quote;
use syn::ext::IdentExt;
use syn::parse::{Parse, ParseStream};
use syn::punctuated::Punctuated;
use syn::{Error, Expr, Ident, LitStr, Result, Token, parse_quote};

use crate::signatures::{self, Names};

/// The input of both macros.
pub(crate) struct Call {
    key: LitStr,
    arguments: Punctuated<Argument, Token![,]>,
}

/// One of `name = value`, `name = %value`, `name` and `%name`.
struct Argument {
    name: Ident,
    value: Expr,
}

impl Parse for Call {
    fn parse(input: ParseStream<'_>) -> Result<Self> {
        let key = input.parse()?;
        if !input.is_empty() {
            input.parse::<Token![,]>()?;
        }
        let arguments = Punctuated::parse_terminated(input)?;
        Ok(Self { key, arguments })
    }
}

impl Parse for Argument {
    fn parse(input: ParseStream<'_>) -> Result<Self> {
        let mut display: Option<Token![%]> = input.parse()?;
        // A variable may have the name of a keyword, such as `ref`.
        let name = Ident::parse_any(input)?;

        let mut value: Expr = if display.is_none() && input.peek(Token![=]) {
            input.parse::<Token![=]>()?;
            display = input.parse()?;
            input.parse()?
        } else {
            syn::parse2(quote!(#name))?
        };
        if display.is_some() {
            value = parse_quote!(::std::string::ToString::to_string(&(#value)));
        }
        Ok(Self { name, value })
    }
}

pub(crate) fn expand(call: &Call) -> Result<TokenStream> {
    let key = &call.key;
    let mut message = quote!(::kreisnetz_api::i18n::Message::unchecked(#key));
    let mut given = Names::new();
    for Argument { name, value } in &call.arguments {
        let variable = name.to_string();
        message.extend(quote!(.with(#variable, &(#value))));
        if !given.insert(variable) {
            return Err(Error::new_spanned(name, "this argument is given twice"));
        }
    }

    signatures::check(key, |signatures| signatures.require(&key.value(), &given))?;
    Ok(message)
}

pub(crate) fn expand_failure(call: &Call) -> Result<TokenStream> {
    let message = expand(call)?;

    let key = call.key.value();
    let parts: Vec<&str> = key.split('-').collect();
    let ["error", code, ..] = parts[..] else {
        let advice = "the key of a failure must begin with `error-` and its code";
        return Err(Error::new_spanned(&call.key, advice));
    };
    let code = Ident::new(&code.to_upper_camel_case(), call.key.span());

    Ok(quote!(::kreisnetz_api::failure::Failure::new(
        ::kreisnetz_api::failure::ErrorCode::#code,
        #message
    )))
}
