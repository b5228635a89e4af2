# One row for each sample, with the chromosome that has more copies than the others.
summarise <- function(sample, path) {
  coverage <- read.delim(path, check.names = FALSE)
  data.frame(
    sample = sample,
    reads = sum(coverage$numreads),
    depth = round(median(coverage$meandepth), 2),
    gained = coverage[["#rname"]][which.max(coverage$meandepth)]
  )
}

rows <- Map(summarise, snakemake@params$samples, unlist(snakemake@input))
write.csv(do.call(rbind, rows), snakemake@output[[1]], row.names = FALSE, quote = FALSE)
