//! Queries that running and stopped nodes both serve.

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{CatalogueRequest, ExportRequest, PubliccodeRequest};

use crate::{Answered, Question, Rdf};
use kreisnetz_replica::bundle::Export;

/// Read-only queries.
pub trait Reading: Send + Sync {
    /// Runs a query.
    fn ask<Q: Question>(&self, question: Q) -> impl Future<Output = Answered<Q::Data>> + Send;
    /// Returns the proof file for a reference of the form `[county/]slug`.
    fn proof(&self, reference: String) -> impl Future<Output = Result<Vec<u8>, Failure>> + Send;
    /// Returns catalogs as RDF.
    fn catalogue(
        &self,
        request: CatalogueRequest,
    ) -> impl Future<Output = Result<Rdf, Failure>> + Send;
    /// Returns an asset's publiccode.yml: the original if it is stored and still current, or else
    /// one generated from the entry.
    fn publiccode(
        &self,
        request: PubliccodeRequest,
    ) -> impl Future<Output = Result<Vec<u8>, Failure>> + Send;
    /// Starts exporting catalogs as a bundle.
    fn export(
        &self,
        request: ExportRequest,
    ) -> impl Future<Output = Result<Export, Failure>> + Send;
}
