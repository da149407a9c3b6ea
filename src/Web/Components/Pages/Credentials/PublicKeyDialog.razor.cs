using ClusterPanel.Core;
using ClusterPanel.Core.Hosts;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace ClusterPanel.Web.Components.Pages.Credentials;

public sealed partial class PublicKeyDialog
{
    private SshPublicKey? _key;
    private string? _problem;

    [Inject]
    public required PublicKeyService Keys { get; init; }

    [CascadingParameter]
    public IMudDialogInstance Dialog { get; set; } = default!;

    [Parameter, EditorRequired]
    public Credential Credential { get; set; } = default!;

    protected override async Task OnInitializedAsync()
    {
        try
        {
            _key = await Keys.FindAsync(Credential.Id, Leaving);
        }
        catch (Exception e) when (e is RefusedException or KeyNotFoundException)
        {
            _problem = e.Reason.ToString();
        }
    }
}
