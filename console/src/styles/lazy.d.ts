/** Styles that only their page loads. The import is the address of the file. */
declare module "*.lazy.css" {
  const address: string;
  export default address;
}
