#include "http/api/pages.hpp"

#include "http/api/spring_parameters.hpp"

namespace nacre {

page_number required_page(const http_call& c) {
  auto number = [&](std::string_view key) {
    return c.speaks != dialect::result ? spring_int(c, key) : c.form_int(key);
  };
  page_number page{number("pageNo"), number("pageSize")};
  if (page.number < 1 || page.size < 1)
    refuse_value(c, "pageNo and pageSize must be greater than zero");
  return {page.number, std::min(page.size, page_size_max)};
}

} // namespace nacre
