using Microsoft.Extensions.Localization;
using MudBlazor;

namespace ClusterPanel.Web.Languages;

/// <summary>Translates the labels of those MudBlazor components that the panel uses. In English, they keep their own.</summary>
internal sealed class MudTexts : MudLocalizer
{
    public override LocalizedString this[string key] =>
        Language.IsChinese && key is "MudDialog_Close" or "MudSnackbar_Close"
            ? new(key, T("Close"))
            : new(key, key, resourceNotFound: true);

    public override LocalizedString this[string key, params object[] arguments] => this[key];
}
