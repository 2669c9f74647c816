/** What all artifacts of a release are made from. */
export interface Release {
  /** Folder of the artifacts. */
  folder: string;
  /** Version without `v`. */
  version: string;
  /** Address of the folder from which users download the artifacts. */
  url: string;
  /** Folder with quill, which signs programs for macOS. */
  signer: string;
  say: (line: string) => void;
}
