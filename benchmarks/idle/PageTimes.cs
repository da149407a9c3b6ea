using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.Benchmarks;

/// <summary>How long pages take from a navigation in an open panel until Chromium has laid out their data.</summary>
internal static class PageTimes
{
    private const int Runs = 11;

    private const string Open = """
        ([path, content]) => new Promise((done, fail) => {
          const [began, previous] = [performance.now(), document.querySelector('h1')];
          new MutationObserver((_, observer) => {
            if (!previous.isConnected && document.querySelector(`main ${content}`)?.offsetHeight) {
              observer.disconnect();
              const time = performance.now() - began;
              requestIdleCallback(() => done(time));
            }
          }).observe(document.body, { childList: true, subtree: true });
          setTimeout(() => fail(`${path} does not show ${content}`), 30000);
          Blazor.navigateTo(path);
        })
        """;

    public static async Task PrintAsync(PanelProcess panel, string data, string spareAddress)
    {
        await using var backend = await PanelBackend.OpenAsync(data, null);
        var cluster = (await backend.Clusters.ListAsync(CancellationToken.None))[0];

        // Without a host to choose, the wizard and Add nodes would not list any.
        var credential = (await backend.Credentials.ListAsync(CancellationToken.None))[0];
        var spare = (await backend.Hosts.AddAsync([new("spare", spareAddress)], credential.Id, null, CancellationToken.None))[0];
        spare = await backend.ApproveAsync(spare);

        // Nodes have facts since their preflight, and these are most of what a list of hosts loads.
        foreach (var host in (await backend.Inventory.ListAsync(CancellationToken.None)).Where(h => h.Facts is null))
        {
            (host.Facts, host.FactsAt) = (spare.Facts! with { HostName = host.Name }, spare.FactsAt);
            await backend.Inventory.UpdateAsync(host, null, CancellationToken.None);
        }

        (string Name, string Path, string Content)[] pages =
        [
            ("About, the baseline", "/about", "h1"),
            ("Home", "/", "tbody tr"),
            ("Clusters", "/clusters", "tbody tr"),
            ("Hosts", "/hosts", "tbody tr"),
            ("a host", $"/hosts/{cluster.Spec.Members[0].HostId}", "dl"),
            ("a cluster", $"/clusters/{cluster.Id}", "dl"),
            ("the wizard", "/clusters/new", ".input"),
            ("a cluster's nodes", $"/clusters/{cluster.Id}/nodes", "tbody tr"),
            ("Add nodes", $"/clusters/{cluster.Id}/nodes/add", "tbody tr"),
            ("a cluster's history", $"/clusters/{cluster.Id}/history", "ol li"),
            ("Credentials", "/credentials", "tbody tr"),
            ("Backups", "/backups", ".panel"),
            ("Audit log", "/audit", "tbody tr"),
        ];
        await using var browser = await Browser.OpenAsync(panel.Address);
        await browser.MakeAdministratorAsync(panel.SetupCode!);
        await browser.Page.Locator("main tbody tr").First.WaitForAsync();
        var times = pages.ToDictionary(p => p.Name, _ => new List<double>());
        foreach (var (name, path, content) in Enumerable.Repeat(pages, Runs).SelectMany(p => p))
        {
            times[name].Add(await browser.Page.EvaluateAsync<double>(Open, new[] { path, content }));
        }

        Console.WriteLine("{0,-24} {1,10} {2,10} {3,6}", "page", "first, ms", "median, ms", "ratio");
        foreach (var (name, all) in times)
        {
            var ratio = Median(all) / Median(times[pages[0].Name]);
            Console.WriteLine("{0,-24} {1,10:0} {2,10:0} {3,6:0.0}", name, all[0], Median(all), ratio);
        }

        static double Median(List<double> all) => all.Order().ElementAt(Runs / 2);
    }
}
