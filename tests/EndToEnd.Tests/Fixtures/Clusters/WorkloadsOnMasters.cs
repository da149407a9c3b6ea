using System.Text.RegularExpressions;
using ClusterPanel.Core.Engine;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>A cluster of the three masters h1 to h3, which also run its owner's pods.</summary>
internal static class WorkloadsOnMasters
{
    private const string Name = "three";

    /// <summary>Accepts what the wizard proposes for three hosts, and returns the ID of the finished cluster.</summary>
    public static async Task<Guid> CreateInWizardAsync(Scenario scenario, Browser browser, string package)
    {
        var page = browser.Page;
        var registered = await scenario.Backend.Packages.RegisterAsync(package, CancellationToken.None);
        await page.GotoAsync("/clusters/new");
        await page.GetByLabel("Cluster name").FillAsync(Name);
        await page.GetByLabel("Package", new() { Exact = true }).SelectOptionAsync(registered.Id.ToString());
        await browser.Button("Next").ClickAsync();

        await Assertions.Expect(page.Locator("dd.count")).ToHaveTextAsync(["3", "0"]);
        await Assertions.Expect(page.GetByRole(AriaRole.Checkbox, new() { Name = "Run workloads on masters" })).ToBeCheckedAsync();
        await browser.ShootAsync("wizard-workloads-on-masters", whole: true);
        await browser.Button("Next").ClickAsync();

        await browser.Button("Run preflight").ClickAsync();
        await browser.AcceptWarningsAsync();
        await browser.OffersAsync("Review plan");
        await browser.Button("Review plan").ClickAsync();
        await browser.OffersAsync("Create cluster");
        await browser.Button("Create cluster").ClickAsync();
        await Assertions.Expect(page).ToHaveURLAsync(new Regex("/deployments/"));

        var deployment = (await scenario.Backend.Journal.FindAsync(Guid.Parse(new Uri(page.Url).Segments[^1]), CancellationToken.None))!;
        // The live log would take CPU time from the hosts.
        await page.GotoAsync("/about");
        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, TimeSpan.FromMinutes(20));
        await AssertMastersAsync(scenario, takePods: true);
        return deployment.ClusterId;
    }

    /// <summary>Switches the setting off and on with the cluster's file, and rebuilds h3. All masters must be healthy.</summary>
    public static async Task ChangesLaterAsync(Scenario scenario, Doctor user)
    {
        Assert.Contains("new pods stay Pending", await ApplyAsync(user, "false"), StringComparison.Ordinal);
        await AssertMastersAsync(scenario, takePods: false);

        await ApplyAsync(user, "true");
        await AssertMastersAsync(scenario, takePods: true);

        await user.SucceedsAsync("rebuild", "h3", "--yes");
        await AssertMastersAsync(scenario, takePods: true);
    }

    private static async Task<string> ApplyAsync(Doctor user, string value)
    {
        var file = Path.Combine(Repository.Output, $"workloads-on-masters-{value}.yaml");
        var text = Regex.Replace(await user.SucceedsAsync("export"), @"(?<=workloadsOnMasters: )\w+", value);
        await File.WriteAllTextAsync(file, text, CancellationToken.None);
        return await user.SucceedsAsync("apply", "-f", file, "--yes");
    }

    // Taints such as not-ready come and go, so only kubeadm's count.
    public static async Task AssertMastersAsync(Scenario scenario, bool takePods)
    {
        foreach (var node in (string[])["h1", "h2", "h3"])
        {
            var read = $"kubectl --kubeconfig /etc/kubernetes/admin.conf get node {node}";
            var taints = await scenario.Lab.RunAsync("h1", read + " -o 'jsonpath={.spec.taints[*].key}'");
            Assert.True(taints.Contains("node-role.kubernetes.io/", StringComparison.Ordinal) != takePods, $"Taints of {node}: {taints}");
            if (takePods)
            {
                var labels = await scenario.Lab.RunAsync("h1", read + " --show-labels");
                Assert.DoesNotContain("exclude-from-external-load-balancers", labels, StringComparison.Ordinal);
            }
        }
    }
}
