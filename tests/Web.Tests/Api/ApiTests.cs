using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Persistence;
using ClusterPanel.Web.Tests.Fakes;
using ClusterPanel.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Web.Tests.Api;

public sealed class ApiTests(PanelHost host) : IClassFixture<PanelHost>
{
    private static CancellationToken Token => Xunit.TestContext.Current.CancellationToken;

    [Fact]
    public async Task Setup_WithTheCode_CreatesTheAdministratorAndReturnsAToken()
    {
        await using var own = new PanelHost();
        using var http = own.NewClient();
        using var client = new ApiClient(http);
        var code = await own.SetupCodeAsync(Token);

        var wrong = await client.PostAsync(
            "/setup",
            new
            {
                code = "AAAAA",
                userName = "maria",
                password = "correct horse battery",
            }
        );
        var weak = await client.PostAsync(
            "/setup",
            new
            {
                code,
                userName = "maria",
                password = "short",
            }
        );
        var right = await client.PostAsync(
            "/setup",
            new
            {
                code,
                userName = "maria",
                password = "correct horse battery",
            }
        );
        var again = await client.PostAsync(
            "/setup",
            new
            {
                code,
                userName = "eve",
                password = "correct horse battery",
            }
        );
        http.DefaultRequestHeaders.Authorization = new("Bearer", right.Body.GetProperty("token").GetString());

        Assert.Equal((400, "code"), (wrong.Status, Field(wrong.Body)));
        Assert.Equal((400, "password"), (weak.Status, Field(weak.Body)));
        Assert.Equal(200, right.Status);
        Assert.Equal(400, again.Status);
        Assert.Equal("maria", (await client.GetAsync("/accounts")).Body.GetProperty("items")[0].GetProperty("name").GetString());
        Assert.Contains((await client.GetAsync("/audit")).Body.EnumerateArray(), e =>
            Text(e, "action") == "account.add" && Text(e, "user") == "maria" && Text(e, "after") == "Administrator, by the setup code"
        );
    }

    [Fact]
    public async Task Post_TwiceWithOneKey_IsDoneOnceAndGetsTheSameResponse()
    {
        await using var own = new PanelHost();
        using var client = await ApiClient.OfAsync(own, Role.Operator);
        var body = new
        {
            name = "root",
            user = "root",
            kind = "Password",
            password = "x",
        };

        var first = await client.PostAsync("/credentials", body, "key-1");
        var second = await client.PostAsync("/credentials", body, "key-1");
        var other = await client.PostAsync("/credentials", body with { name = "other" }, "key-1");

        Assert.Equal((201, 201, 400), (first.Status, second.Status, other.Status));
        Assert.Equal(first.Body.GetProperty("id").GetString(), second.Body.GetProperty("id").GetString());
        Assert.Equal("Idempotency-Key", Field(other.Body));
        Assert.Equal(1, (await client.GetAsync("/credentials")).Body.GetProperty("total").GetInt32());
    }

    [Fact]
    public async Task Post_RepeatedByABlockedAccount_GetsNoStoredResponse()
    {
        await using var own = new PanelHost();
        using var administrator = await ApiClient.OfAsync(own, Role.Administrator);
        var accounts = own.Services.GetRequiredService<IAccountStore>();
        await accounts.AddAsync("igor", "another long password", Role.Operator, Samples.Seeded, Token);
        var igor = (await accounts.ListAsync(Token)).Single(a => a.Name == "igor");
        var (_, secret) = await TokenService.IssueAsync(
            new Actor(igor.Id, igor.Name, igor.Role, null, null),
            "ci",
            Role.Operator,
            1,
            managesAccounts: false,
            own.Services.GetRequiredService<ITokenStore>(),
            TimeProvider.System,
            Token
        );
        using var http = own.NewClient();
        http.DefaultRequestHeaders.Authorization = new("Bearer", secret);
        using var client = new ApiClient(http);
        var body = new
        {
            name = "root",
            user = "root",
            kind = "Password",
            password = "x",
        };
        Assert.Equal(201, (await client.PostAsync("/credentials", body, "key-3")).Status);

        await accounts.ChangeAsync(igor.Id, Role.Viewer, false, Samples.Seeded, Token);
        Assert.Equal(403, (await client.PostAsync("/credentials", body, "key-3")).Status);
        await accounts.ChangeAsync(igor.Id, Role.Operator, true, Samples.Seeded, Token);
        Assert.Equal(401, (await client.PostAsync("/credentials", body, "key-3")).Status);
    }

    [Fact]
    public async Task Post_WithAKey_StoresNoHashThatRevealsAPassword()
    {
        await using var own = new PanelHost();
        using var client = await ApiClient.OfAsync(own, Role.Operator);
        const string Body = """{"name":"root","user":"root","kind":"Password","password":"x"}""";

        Assert.Equal(
            201,
            (await client.PostAsync("/credentials", new StringContent(Body, Encoding.UTF8, "application/json"), "key-4")).Status
        );

        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes("/api/v1/credentials\n" + Body)));
        await using var db = own.Services.GetRequiredService<IDbContextFactory<AppDbContext>>().CreateDbContext();
        var stored = await db
            .Database.SqlQueryRaw<string>("SELECT \"RequestHash\" AS \"Value\" FROM \"RepeatedRequests\"")
            .SingleAsync(Token);
        Assert.NotEqual(hash, stored);
        Assert.DoesNotContain(hash, stored, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task AuditLog_ReadFromTheMiddle_IsLoggedToo()
    {
        await using var own = new PanelHost();
        using var client = await ApiClient.OfAsync(own, Role.Administrator);

        await client.GetAsync("/audit?before=9223372036854775807");

        Assert.Contains((await client.GetAsync("/audit")).Body.EnumerateArray(), e =>
            Text(e, "action") == "audit.read" && Text(e, "target") == "all entries, those before 9223372036854775807"
        );
    }

    [Fact]
    public async Task Post_RefusedWithAKey_CanBeRepeated()
    {
        await using var own = new PanelHost();
        using var client = await ApiClient.OfAsync(own, Role.Operator);

        Assert.Equal(400, (await client.PostAsync("/credentials", new { name = "" }, "key-2")).Status);
        Assert.Equal(
            201,
            (
                await client.PostAsync(
                    "/credentials",
                    new
                    {
                        name = "root",
                        user = "root",
                        kind = "Password",
                        password = "x",
                    },
                    "key-2"
                )
            ).Status
        );
    }

    [Fact]
    public async Task Package_Registered_IsReadListedAndDeleted()
    {
        var folder = Directory.CreateTempSubdirectory("cp-package-").FullName;
        var path = Path.Combine(folder, "kube1.18.1.tar.gz");
        await File.WriteAllBytesAsync(path, PackageBuilder.Good().TarGz(), Token);
        await using var own = new PanelHost();
        using var client = await ApiClient.OfAsync(own, Role.Operator);

        var id = Text((await client.PostAsync("/packages", new { path })).Body, "id");
        var package = (await client.GetAsync($"/packages/{id}")).Body;
        Assert.Equal(
            ("v1.20.2", "Containerd", "Unchanged", null),
            (Text(package, "version"), Text(package, "runtime"), Text(package, "fileState"), Text(package, "obstacle"))
        );
        Assert.Contains("k8s.gcr.io/pause:3.2", package.GetProperty("images").EnumerateArray().Select(i => i.GetString()));
        Assert.Contains("kubelet", package.GetProperty("binaries").EnumerateArray().Select(i => i.GetString()));
        Assert.Equal(
            "The file's name says v1.18.1; by its images it is v1.20.2.",
            package.GetProperty("notes").EnumerateArray().Single().GetString()
        );

        await File.WriteAllTextAsync(path, "another", Token);
        Assert.Equal("Changed", Text((await client.GetAsync("/packages")).Body.GetProperty("items")[0], "fileState"));
        Directory.Delete(folder, recursive: true);
        Assert.Contains("Restore the file", Text((await client.GetAsync($"/packages/{id}")).Body, "obstacle"), StringComparison.Ordinal);

        Assert.Equal(204, (await client.SendAsync(HttpMethod.Delete, $"/packages/{id}")).Status);
        Assert.Equal(404, (await client.GetAsync($"/packages/{id}")).Status);
    }

    [Fact]
    public async Task Cluster_FileNameOfAReplacedPackageToo_UsesTheOneThatIsThere()
    {
        await using var own = new PanelHost();
        using var client = await ApiClient.OfAsync(own, Role.Operator);
        var path = Path.Combine(own.DataDirectory, "kube.tar.gz");
        await File.WriteAllTextAsync(path, "x", Token);
        var store = own.Services.GetRequiredService<IPackageStore>();
        await store.AddAsync(Kube("v1.21.0", 2), Samples.Seeded, Token);
        await store.AddAsync(Kube("v1.20.2", 1), Samples.Seeded, Token);

        var refused = await client.PostAsync("/clusters?dryRun=true", new { name = "blue", package = "kube.tar.gz" });

        var fields = refused.Body.GetProperty("errors").EnumerateObject().Select(e => e.Name).ToList();
        Assert.Contains("masters", fields);
        Assert.DoesNotContain("package", fields);

        OfflinePackage Kube(string version, long size) =>
            new()
            {
                FileName = "kube.tar.gz",
                Path = path,
                Size = size,
                Sha256 = version,
                Manifest = Samples.Package().Manifest with
                {
                    Version = KubernetesVersion.Parse(version),
                    FileTime = File.GetLastWriteTimeUtc(path),
                },
            };
    }

    [Fact]
    public async Task Clusters_ResetAndCreatedAgain_ListsTheNewOneFirst()
    {
        await using var own = new PanelHost();
        using var client = await ApiClient.OfAsync(own, Role.Viewer);
        var (reset, created) = (Blue(ClusterStatus.Removed), Blue(ClusterStatus.Creating));
        await using var db = own.Services.GetRequiredService<IDbContextFactory<AppDbContext>>().CreateDbContext();
        db.AddRange(reset, created);
        await db.SaveChangesAsync(Token);

        var listed = (await client.GetAsync("/clusters")).Body;

        Assert.Equal([created.Id.ToString(), reset.Id.ToString()], listed.GetProperty("items").EnumerateArray().Select(c => Text(c, "id")));

        static Cluster Blue(ClusterStatus status) =>
            new()
            {
                Name = "blue",
                Spec = new ClusterSpec
                {
                    Name = "blue",
                    PackageId = Guid.NewGuid(),
                    Version = KubernetesVersion.Parse("v1.20.2"),
                    Members = [],
                    CniManifest = ClusterSpec.OwnNetwork,
                },
                Status = status,
            };
    }

    [Fact]
    public async Task Credential_Added_IsInTheAuditLogWithoutItsSecret()
    {
        const string Secret = "canary-7f3a9c";
        await using var own = new PanelHost();
        using var client = await ApiClient.OfAsync(own, Role.Administrator);

        var added = await client.PostAsync(
            "/credentials",
            new
            {
                name = "root",
                user = "root",
                kind = "Password",
                password = Secret,
                sudoPassword = Secret,
            }
        );
        var audit = await client.GetAsync("/audit");

        var entry = audit.Body.EnumerateArray().Single(e => e.GetProperty("action").GetString() == "credential.add");
        Assert.Equal(
            ("maria", "credential root", "root: root by password, with sudo password", "done"),
            (Text(entry, "user"), Text(entry, "target"), Text(entry, "after"), Text(entry, "result"))
        );
        Assert.StartsWith("test ", Text(entry, "token"), StringComparison.Ordinal);
        Assert.DoesNotContain(Secret, added.Body.ToString() + audit.Body, StringComparison.Ordinal);
        Assert.Contains(audit.Body.EnumerateArray(), e => Text(e, "action") == "audit.read");
    }

    [Fact]
    public async Task Credential_KeyPairOfThePanel_ReturnsOnlyThePublicHalf()
    {
        await using var own = new PanelHost();
        using var client = await ApiClient.OfAsync(own, Role.Operator);

        var added = await client.PostAsync(
            "/credentials",
            new
            {
                name = "rack 1",
                user = "root",
                kind = "PrivateKey",
                createKey = true,
            }
        );
        var id = added.Body.GetProperty("id").GetGuid();
        var key = await client.GetAsync($"/credentials/{id}/public-key");

        Assert.Equal((201, 200), (added.Status, key.Status));
        Assert.Matches("^ssh-ed25519 AAAA[A-Za-z0-9+/]+ clusterpanel-rack-1$", Text(key.Body, "publicKey"));
        Assert.StartsWith("SHA256:", Text(key.Body, "fingerprint"), StringComparison.Ordinal);
        Assert.DoesNotContain("PRIVATE", added.Body.ToString() + key.Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task OpenApi_Document_NamesEveryPathAndAllValuesOfEnums()
    {
        await host.EnsureUserAsync(Token);
        using var http = host.NewClient();
        await PanelHost.SignInAsync(http, PanelHost.Password, Token);

        using var document = JsonDocument.Parse(await http.GetStringAsync("/openapi/v1.json", Token));

        var paths = document.RootElement.GetProperty("paths").EnumerateObject().Select(p => p.Name).ToList();
        var role = document
            .RootElement.GetProperty("components")
            .GetProperty("schemas")
            .GetProperty("Role")
            .GetProperty("enum")
            .EnumerateArray()
            .Select(v => v.GetString());
        Assert.Equal(["Viewer", "Operator", "Administrator"], role);
        Assert.Contains("/api/v1/clusters/{id}/nodes", paths);
        Assert.All(paths, p => Assert.StartsWith("/api/v1/", p, StringComparison.Ordinal));
        var undocumented = document
            .RootElement.GetProperty("paths")
            .EnumerateObject()
            .SelectMany(p =>
                p.Value.EnumerateObject()
                    .Select(o =>
                        (
                            Operation: $"{o.Name} {p.Name}",
                            Answers: o.Value.GetProperty("responses").EnumerateObject().Where(r => r.Name is "200" or "202")
                        )
                    )
            )
            .Where(o => !o.Answers.All(r => r.Value.TryGetProperty("content", out _)));
        Assert.Empty(undocumented.Select(o => o.Operation));
    }

    private static string? Text(JsonElement element, string property) => element.GetProperty(property).GetString();

    private static string Field(JsonElement problem) => problem.GetProperty("errors").EnumerateObject().First().Name;
}
