using System.Diagnostics;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A remedy that succeeds has removed the harm, as the failure's own script judges it. One that cannot says so.</summary>
[Slow]
public sealed class BadDayOfRemediesTests
{
    [Fact]
    public async Task Remedies_MeetFailuresFromReports_SucceedOnlyIfTheHarmIsGone()
    {
        await using var scenario = await Scenario.BeginAsync(5);
        using var api = await scenario.ApiAsync();
        var doctor = await BadDayOfPartsTests.CreateAsync(scenario, api);
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        var settings = await SettingsAsync(scenario, doctor);

        foreach (var (number, round) in BadDayCase.Rounds.Index())
        {
            var cases = round.Where(IsChosen).ToList();
            await Task.WhenAll(cases.Select(c => c.RunAsync(scenario.Lab, "plant")));
            var seconds = await Task.WhenAll(cases.Select(c => doctor.HasAsync(c.Finding, c.Remedy)));
            await doctor.NoteAsync(string.Join('\n', cases.Zip(seconds, (c, s) => $"{c.Name}: found after {s:0} s")));
            await BadDayOfPartsTests.ShootAsync(browser, $"/clusters/{doctor.Id}", "Health", $"bad-remedies-{number + 1}");

            foreach (var failure in cases)
            {
                await RepairAsync(scenario, doctor, failure);
                Assert.Equal(settings, await SettingsAsync(scenario, doctor));
            }

            foreach (var failure in cases.Where(c => c.Remedy == "RevertEdits"))
            {
                await doctor.FindsAsync(failure.Finding, failure.Remedy);
                await doctor.HealsAsync();
                Assert.True(await failure.IsGoneAsync(scenario.Lab));
            }

            await Task.WhenAll(cases.Select(c => c.RunAsync(scenario.Lab, "undo")));
            await doctor.IsHealthyAsync();
        }

        await RebuildWithoutJoinPermissionsAsync(scenario, doctor, browser);
    }

    private static bool IsChosen(BadDayCase failure) =>
        Scenario.Faults?.Any(f => failure.Name.Contains(f, StringComparison.Ordinal)) != false;

    private static async Task RepairAsync(Scenario scenario, Doctor doctor, BadDayCase failure)
    {
        var watch = Stopwatch.StartNew();
        var (code, output) = await doctor.RunAsync(["repair", .. failure.Hosts.Split(' '), "--yes"]);
        await doctor.NoteAsync($"{failure.Name}: the repair has taken {watch.Elapsed.TotalSeconds:0} s");

        Assert.True(code == 0 == await failure.IsGoneAsync(scenario.Lab), $"{failure.Name}: {output}");
        Assert.True(code == 0 == failure.IsForRepair, $"{failure.Name}: {output}");
    }

    private static async Task RebuildWithoutJoinPermissionsAsync(Scenario scenario, Doctor doctor, Browser browser)
    {
        var permissions = BadDayCase.JoinPermissions;
        var layers = BadDayCase.LostLayers;
        await permissions.RunAsync(scenario.Lab, "plant");
        Assert.Equal(1, (await doctor.RunAsync("doctor", "--test")).Code);
        Assert.Matches(permissions.Finding, (await doctor.RunAsync("doctor")).Output);
        var test = await scenario.Backend.Journal.FindLastTestAsync(doctor.Id, CancellationToken.None);
        await BadDayOfPartsTests.ShootAsync(browser, $"/deployments/{test!.Id}", "Test results", "test-of-join-failed");
        await BadDayOfPartsTests.ShootAsync(browser, $"/clusters/{doctor.Id}/test", "every day", "daily-test");

        await layers.RunAsync(scenario.Lab, "plant");
        await doctor.FindsAsync(layers.Finding, layers.Remedy);
        await RepairAsync(scenario, doctor, layers);
        await doctor.HealsAsync();

        Assert.True(await layers.IsGoneAsync(scenario.Lab));
        Assert.True(await permissions.IsGoneAsync(scenario.Lab));

        // Without a wait: the rebuild has repeated the failed test, and doctor prints no earlier reading.
        await doctor.SucceedsAsync("doctor");
    }

    private static async Task<string> SettingsAsync(Scenario scenario, Doctor doctor)
    {
        var spec = (await scenario.Backend.ClusterStore.FindAsync(doctor.Id, CancellationToken.None))!.Spec;
        return string.Join('\n', (spec.Patches ?? []).Select(patch => patch.Text).Append(spec.KubeadmConfiguration));
    }
}
