#include "actors/bridge/read_list.hpp"

#include <memory>

#include "actors/bridge/page_text.hpp"

namespace nacre {

namespace {

/// A server that has more is not Nacos.
constexpr std::size_t pages_max = 2'000;

struct list_run {
  page_source from;
  paged_list list;
  std::function<void(const std::string&)> done;
  std::string problem = {};
};

void read_list_page(const std::shared_ptr<list_run>& run, std::size_t part, std::size_t page) {
  if (part == run->list.parts.size())
    return run->done(run->problem);
  auto query = [ask = run->list.query, name = run->list.parts[part], page](nacos_api api) {
    return ask(api, name, page);
  };
  run->from(std::move(query), [run, part, page](const nacos_page& x) {
    if (!x.problem.empty()) // the other parts would only take as long to fail
      return run->done(x.problem);
    auto failure = failure_of(x);
    auto end = failure.empty() ? run->list.take(x, run->list.parts[part]) : page_end::unreadable;
    if (end == page_end::complete)
      return run->done({});
    if (end == page_end::more && page < pages_max)
      return read_list_page(run, part, page + 1);
    if (end != page_end::last && run->problem.empty())
      run->problem = failure.empty() ? unreadable_text(x) : failure;
    read_list_page(run, part + 1, 1);
  });
}

} // namespace

void read_list(const page_source& from, paged_list list,
               std::function<void(const std::string& problem)> done) {
  read_list_page(std::make_shared<list_run>(list_run{from, std::move(list), std::move(done)}), 0,
                 1);
}

} // namespace nacre
