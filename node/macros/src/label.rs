//! Expands `#[derive(Label)]`.

use heck::ToSnakeCase;
use proc_macro2::TokenStream;
use quote::quote;
use syn::{Data, DataEnum, DeriveInput, Error, LitStr, Result};

use crate::signatures::{self, Names};

pub(crate) fn expand(input: &DeriveInput) -> Result<TokenStream> {
    let name = &input.ident;
    let visibility = &input.vis;
    let Data::Enum(data) = &input.data else {
        return Err(Error::new_spanned(name, "only an enum can have labels"));
    };

    let mut methods = Vec::new();
    for attribute in &input.attrs {
        if !attribute.path().is_ident("label") {
            continue;
        }
        attribute.parse_nested_meta(|meta| {
            let method = meta.path.require_ident()?;
            let pattern: LitStr = meta.value()?.parse()?;
            let documentation = format!("Returns this variant's message `{}`.", pattern.value());
            let keys = keys(data, &pattern)?;
            let variants = data.variants.iter().map(|variant| &variant.ident);
            methods.push(quote! {
                #[doc = #documentation]
                #visibility fn #method(&self) -> ::kreisnetz_api::i18n::Message {
                    let key = match self { #(Self::#variants { .. } => #keys,)* };
                    ::kreisnetz_api::i18n::Message::unchecked(key)
                }
            });
            Ok(())
        })?;
    }

    let (parameters, arguments, bounds) = input.generics.split_for_impl();
    Ok(quote!(impl #parameters #name #arguments #bounds { #(#methods)* }))
}

/// Returns each variant's key, if the variants and the messages that fit `pattern` are the same.
fn keys(data: &DataEnum, pattern: &LitStr) -> Result<Vec<String>> {
    let text = pattern.value();
    let Some((prefix, suffix)) = text.split_once("{}") else {
        return Err(Error::new_spanned(
            pattern,
            "put `{}` where the variant's name belongs",
        ));
    };

    let mut keys = Vec::new();
    for variant in &data.variants {
        let word = variant.ident.to_string().to_snake_case();
        let key = [prefix, &word, suffix].concat();
        signatures::check(&variant.ident, |signatures| {
            signatures.require(&key, &Names::new())
        })?;
        keys.push(key);
    }

    let fits = |key: &str| {
        let word = key
            .strip_prefix(prefix)
            .and_then(|rest| rest.strip_suffix(suffix));
        word.is_some_and(|word| !word.contains('-'))
    };
    signatures::check(pattern, |signatures| {
        match signatures
            .keys()
            .find(|key| fits(key) && !keys.contains(key))
        {
            Some(key) => Err(format!("the message `{key}` has no variant")),
            None => Ok(()),
        }
    })?;
    Ok(keys)
}
