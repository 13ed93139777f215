//! cpgen's allocator, for the programs of the package `cpgen-tests`.
//!
//! The crate that declares an allocator also compiles the functions that call it. That package is not optimized, which would cost
//! a tenth of each render.

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
