namespace ClusterPanel.Web.Tests.Inputs;

/// <summary>The panel accepts the requests from which the invalid ones are made. So it refuses those for their one error.</summary>
public sealed class GoodInputTests(SeededPanel panel) : IClassFixture<SeededPanel>
{
    private static readonly Dictionary<string, (ApiRequest Request, int Status)> Table = new()
    {
        ["add hosts"] = (BadHosts.Add, 201),
        ["add hosts from a spreadsheet"] = (
            ApiRequest.Post("/hosts", """{"credentialId":"{credential}","list":"Servers\r\nIP;Name;Rack\r\n10.0.1.51;fresh51;4\r\n"}"""),
            201
        ),
        ["add hosts from another installer's file"] = (
            ApiRequest.Post("/hosts", """{"credentialId":"{credential}","list":"masters:\n- 10.0.1.61:22\nuser: root\npasswd: a b\n"}"""),
            201
        ),
        ["add an account"] = (BadAccounts.Add, 201),
        ["change an account"] = (BadAccounts.Change, 204),
        ["set a password"] = (BadAccounts.Password, 204),
        ["scan a network"] = (BadHosts.Scan, 200),
        ["change a host"] = (BadHosts.Change, 200),
        ["label hosts"] = (BadHosts.Label, 204),
        ["approve known keys"] = (BadHosts.ApproveKnown, 200),
        ["approve a key"] = (BadHosts.Trust.WithText("fingerprint", Fakes.SampleSessions.KeyOf("10.0.0.51").Fingerprint), 200),
        ["fix a host"] = (BadHosts.Fix, 200),
        ["undo a fix"] = (BadHosts.UndoFix, 200),
        ["undo a fix by key"] = (BadHosts.UndoFix.WithText("check", "pod-traffic"), 200),
        ["add a credential"] = (BadCredentials.Add.WithKey("good-1"), 201),
        ["create a key pair"] = (BadCredentials.CreateKey, 201),
        ["change a credential"] = (BadCredentials.Change, 200),
        ["plan a cluster"] = (BadClusters.Create.At("/clusters?dryRun=true"), 200),
        ["plan a cluster with interface and MTU"] = (
            BadClusters
                .Create.At("/clusters?dryRun=true")
                .WithText("podInterface", "^(eth0|bond.+)$")
                .With("podMtu", "1400")
                .Without("podSubnet"),
            200
        ),
        ["plan a cluster with a chosen address"] = (
            BadClusters.Create.At("/clusters?dryRun=true").With("addresses", """{"10.0.0.31":"10.0.0.31"}"""),
            200
        ),
        ["plan a cluster without a pod network"] = (BadClusters.Create.At("/clusters?dryRun=true").WithText("cniManifest", "none"), 200),
        ["preflight"] = (BadClusters.Create.At("/clusters/preflight"), 200),
        ["plan additional nodes"] = (BadNodes.Add.At(BadNodes.Add.Path + "?dryRun=true"), 200),
        ["plan a removal"] = (BadNodes.Remove.At(BadNodes.Remove.Path + "?dryRun=true"), 200),
        ["plan a replacement"] = (BadNodes.Replace.At(BadNodes.Replace.Path + "?dryRun=true"), 200),
        ["plan a repair"] = (BadNodes.Repair.At(BadNodes.Repair.Path + "?dryRun=true"), 200),
        ["plan labels"] = (BadNodes.Label.At(BadNodes.Label.Path + "?dryRun=true"), 200),
        ["plan additional nodes with labels"] = (
            BadNodes.Add.At(BadNodes.Add.Path + "?dryRun=true").With("labels", """{"spare1":["disk=ssd","gpu:NoSchedule"],"spare2":[]}"""),
            200
        ),
        ["plan a cleaning"] = (BadNodes.Clean.At(BadNodes.Clean.Path + "?dryRun=true"), 200),
        ["plan a maintenance"] = (BadMaintenance.Maintain.At(BadMaintenance.Maintain.Path + "?dryRun=true"), 200),
        ["plan a command"] = (
            BadMaintenance
                .Maintain.At(BadMaintenance.Maintain.Path + "?dryRun=true")
                .WithText("command", "dnf -y update\n\techo 'it''s <done>'")
                .With("approval", "true"),
            200
        ),
        ["cordon"] = (BadMaintenance.Cordon, 204),
        ["plan a reset"] = (BadNodes.Reset.At(BadNodes.Reset.Path + "?dryRun=true"), 200),
        ["preflight of additional nodes"] = (BadNodes.Preflight, 200),
        ["give a host up"] = (ApiRequest.Post("/clusters/{prod}/nodes/left1/give-up"), 204),
        ["switch the daily test off"] = (BadNodes.DailyTest, 200),
        ["uncordon"] = (BadNodes.Uncordon, 204),
        ["retry"] = (BadDeployments.Retry, 202),
        ["skip"] = (BadDeployments.Skip, 202),
        ["take over"] = (BadDeployments.TakeOver, 202),
        ["read a log"] = (
            ApiRequest.Get("/deployments/{failed}/logs?after=0&take=5000&host=half2&stage=claim-host&search=%27a%20%3Cb%3E%27"),
            200
        ),
        ["history of a cluster"] = (ApiRequest.Get("/clusters/{prod}/history?take=500"), 200),
        ["deployments of a cluster"] = (ApiRequest.Get("/deployments?cluster={prod}&skip=2147483647&take=500"), 200),
        ["kubeconfig"] = (ApiRequest.Get("/clusters/{prod}/kubeconfig?server=10.0.0.12"), 200),
        ["read the audit log"] = (ApiRequest.Get("/audit?take=500&before=9223372036854775807&search=%D8%B9%20%3Cb%3E"), 200),
    };

    public static TheoryData<string> Names => [.. Table.Keys];

    // Later rows change what earlier ones need. Runners would shuffle rows that they have enumerated.
    [Theory(DisableDiscoveryEnumeration = true)]
    [MemberData(nameof(Names))]
    public async Task Request_ValidInput_IsAccepted(string name)
    {
        var (request, status) = Table[name];

        using var response = await panel.SendAsync(request);

        Assert.True(
            (int)response.StatusCode == status,
            $"{(int)response.StatusCode} {await response.Content.ReadAsStringAsync(Xunit.TestContext.Current.CancellationToken)}"
        );
    }
}
