// The globals of search/index.js and search/lunr.js, as far as theme/search.js uses them.
interface Section { location: string; title: string; text: string }
declare const manual: { docs: Section[] };

interface Query {
  term(words: string[], options?: { presence?: number; wildcard?: number; usePipeline?: boolean }): Query;
}
interface IndexBuilder {
  pipeline: { remove(stage: unknown): void };
  field(name: keyof Section, options?: { boost: number }): void;
  add(section: Section & { id: number }, options: { boost: number }): void;
}
declare const lunr: {
  (build: (this: IndexBuilder) => void): { query(build: (query: Query) => void): { ref: string }[] };
  tokenizer: { (text: string): object[]; separator: RegExp };
  stopWordFilter: unknown;
  Query: { presence: { REQUIRED: number }; wildcard: { TRAILING: number } };
};
